<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Kafka's limits on complexity, for every Java file that neither checkstyle-exempt.txt nor complexity-exempt.txt lists. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <module name="TreeWalker">
    <module name="CyclomaticComplexity">
      <property name="max" value="16"/>
    </module>
    <module name="NPathComplexity">
      <property name="max" value="500"/>
    </module>
    <module name="BooleanExpressionComplexity">
      <property name="max" value="5"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="13"/>
    </module>
    <module name="JavaNCSS">
      <property name="methodMaximum" value="100"/>
    </module>
    <module name="ClassFanOutComplexity">
      <property name="max" value="52"/>
    </module>
    <module name="ClassDataAbstractionCoupling">
      <property name="max" value="25"/>
    </module>
  </module>
</module>
