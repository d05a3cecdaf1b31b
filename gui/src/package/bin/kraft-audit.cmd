@echo off
rem Starts kraft-audit on Java 25 or newer: JAVA_HOME, else the PATH.
setlocal
set "home=%~dp0.."
rem Advice is printed with the name that works here.
set "KRAFT_AUDIT_NAME=%~0"

rem The folder that it is started in may be a capture: nothing in there is a program.
set "NoDefaultCurrentDirectoryInExePath=1"

set "java="
if not defined JAVA_HOME goto search
set "JAVA_HOME=%JAVA_HOME:"=%"
set "PATH=%JAVA_HOME%\bin;%PATH%"
if exist "%JAVA_HOME%\bin\java.exe" goto search
>&2 echo kraft-audit: JAVA_HOME is "%JAVA_HOME%", which has no bin\java.exe; Java 25 or newer is needed
exit /b 70
:search
for %%J in (java.exe) do set "java=%%~$PATH:J"
if defined java goto found
>&2 echo kraft-audit: no java on the PATH and no JAVA_HOME; Java 25 or newer is needed
exit /b 70
:found

rem Every JDK has a file with its version. A java.exe that an installer has put on the PATH has to be asked.
set "version="
for %%J in ("%java%") do set "release=%%~dpJ..\release"
if exist "%release%" for /f "usebackq tokens=1,2 delims==" %%K in ("%release%") do if "%%K"=="JAVA_VERSION" set "version=%%L"
if not defined version for /f "tokens=2,3" %%K in ('java.exe -version 2^>^&1') do if "%%K"=="version" set "version=%%L"
rem Without an answer Java may speak for itself.
if not defined version goto run
rem The quotes go only now: within the loops above, Wine cannot remove them.
set "version=%version:"=%"
for /f "delims=.-+" %%M in ("%version%") do set "major=%%M"
if %major% geq 25 goto run
>&2 echo kraft-audit: "%java%" is Java %version%; Java 25 or newer is needed
exit /b 70

:run
set "own="
if defined JAVA_TOOL_OPTIONS set "own=1"
if defined JDK_JAVA_OPTIONS set "own=1"
if defined _JAVA_OPTIONS set "own=1"
if not defined own goto starts
rem A Java that cannot start exits with 1, which would read as a finding.
"%java%" -version >nul 2>&1
if not errorlevel 1 goto starts
>&2 echo kraft-audit: Java does not start with the options in your environment:
"%java%" -version 1>&2
exit /b 2

:starts
rem Older consoles print the signs for colours as text.
if not defined WT_SESSION set "NO_COLOR=1"
rem Output is UTF-8. The console keeps its code page for what runs next.
set "page="
for /f "tokens=2 delims=:." %%P in ('chcp') do set "page=%%P"
chcp 65001 >nul
rem Native libraries need permission.
set "native=--enable-native-access=ALL-UNNAMED"
set "drawing=--enable-native-access=com.github.luben.zstd_jni,javafx.graphics"
if /i "%~1"=="gui" goto window
rem The user's own options win. Java does not start with two collectors.
set "tuning=-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
if defined own set "tuning="
"%java%" %native% %tuning% -cp "%home%\lib\*" kraftaudit.audit.cli.Main %*
goto end
:window
"%java%" %drawing% "-Dkraftaudit.samples=%home%\samples" -p "%home%\lib;%home%\window;%home%\window\win" --add-modules kraftaudit.gui -m kraftaudit.audit/kraftaudit.audit.cli.Main %*
:end
set "code=%errorlevel%"
if defined page chcp %page% >nul
exit /b %code%
