@echo off
rem Starts kraft-audit on Java 25 or newer: JAVA_HOME, else the PATH.
setlocal
set "home=%~dp0.."
rem Advice is printed with the name that works here.
set "KRAFT_AUDIT_NAME=%~0"

rem The folder that it is started in may be a capture: nothing in there is a program.
set "NoDefaultCurrentDirectoryInExePath=1"

set "needed=install Java 25 or newer"
set "java="
if not defined JAVA_HOME goto search
set "JAVA_HOME=%JAVA_HOME:"=%"
set "PATH=%JAVA_HOME%\bin;%PATH%"
if exist "%JAVA_HOME%\bin\java.exe" goto search
>&2 echo kraft-audit: JAVA_HOME is "%JAVA_HOME%", which has no bin\java.exe; %needed%
exit /b 2
:search
for %%J in (java.exe) do set "java=%%~$PATH:J"
if defined java goto found
>&2 echo kraft-audit: no java on the PATH and no JAVA_HOME; %needed%
exit /b 2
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
>&2 echo kraft-audit: "%java%" is Java %version%; %needed%
exit /b 2

:run
set "own="
if defined JAVA_TOOL_OPTIONS set "own=1"
if defined JDK_JAVA_OPTIONS set "own=1"
if defined _JAVA_OPTIONS set "own=1"
rem Older consoles print the signs for colours as text.
if not defined WT_SESSION set "NO_COLOR=1"
rem Output is UTF-8. The console keeps its code page for what runs next.
set "page="
for /f "tokens=2 delims=:." %%P in ('chcp') do set "page=%%P"
chcp 65001 >nul
rem Native libraries need permission.
set "native=--enable-native-access=ALL-UNNAMED"
set "drawing=--enable-native-access=com.github.luben.zstd_jni,javafx.graphics"
rem Java's own messages and crash reports must not end up in an answer, nor in the current folder.
set launched=-Dkraftaudit.launched=true -XX:+DisplayVMOutputToStderr "-XX:ErrorFile=%TEMP%\kraft-audit-crash-%%p.log"
if /i "%~1"=="gui" goto window
rem The user's own options win. Java does not start with two collectors.
set "tuning=-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
if defined own set "tuning="
"%java%" %launched% %native% %tuning% -cp "%home%\lib\*" kraftaudit.audit.cli.Main %*
goto end
:window
"%java%" %launched% %drawing% "-Dkraftaudit.samples=%home%\samples" -p "%home%\lib;%home%\window;%home%\window\win" --add-modules kraftaudit.gui -m kraftaudit.audit/kraftaudit.audit.cli.Main %*
:end
set "code=%errorlevel%"
if defined page chcp %page% >nul
rem A Java that cannot start exits with 1, which would read as a finding. So kraft-audit exits with 100 and 101 for 0 and 1.
if "%code%"=="100" exit /b 0
if "%code%"=="101" exit /b 1
if not "%code%"=="0" if not "%code%"=="1" exit /b %code%
>&2 echo kraft-audit: Java does not start, or ended without an answer
exit /b 2
