@echo off
rem Finds or downloads Java, for lifeboat.cmd in the sources and for that in the portable archive. The arguments are the
rem program that it must have (java or javac) and the user's first argument. Sets JAVA_HOME and JAVAFX_FLAGS, or says
rem what to do and ends with 69.
set "PROGRAM=%~1"
set "TEMURIN=%~dp0temurin.cmd"
rem The cache is the same folder as in UserDirectories.
set "JDKS=%USERPROFILE%\AppData\Local\Lifeboat\Cache\jdk"
if defined LOCALAPPDATA set "JDKS=%LOCALAPPDATA%\Lifeboat\Cache\jdk"
set "JDK_NAME=temurin-25-windows-x64"
for %%d in ("%~dp0..\jdk") do set "BUNDLED=%%~fd"
call :search
rem The archive's commands without a window also run with a Java for ARM. A build cannot find JavaFX for it.
if not defined FOUND if "%PROGRAM%"=="java" if not "%~2"=="" set "FOUND=%ARM%"
if not defined FOUND call :download
if not defined FOUND exit /b 69
set "JAVA_HOME=%FOUND%"
rem The modules of a JDK that includes JavaFX take the place of our jars.
set "JAVAFX_FLAGS="
if exist "%FOUND%\lib\javafx.properties" set "JAVAFX_FLAGS=--enable-native-access=javafx.graphics --add-opens=javafx.graphics/com.sun.glass.ui=ALL-UNNAMED --add-opens=javafx.graphics/com.sun.javafx.tk=ALL-UNNAMED --add-opens=javafx.graphics/com.sun.javafx.tk.quantum=ALL-UNNAMED"
exit /b 0

:search
set "FOUND="
set "ARM="
set "THERE=no Java"
set "NEWEST=0"
call :try "%BUNDLED%"
call :below "%BUNDLED%"
rem Java cannot start from a folder whose name has letters outside the system's code page.
if defined FOUND for %%d in ("%FOUND%") do set "FOUND=%%~sd"
call :try "%JAVA_HOME%"
for %%j in (java.exe) do call :beside "%%~$PATH:j"
for %%v in ("Eclipse Adoptium" Java Microsoft Zulu BellSoft "Amazon Corretto") do call :below "%ProgramFiles%\%%~v"
call :below "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :below "%USERPROFILE%\.jdks"
for /d %%d in ("%USERPROFILE%\scoop\apps\*") do call :try "%%~d\current"
if defined FOUND exit /b 0
call :try "%JDKS%\%JDK_NAME%"
if defined FOUND for %%d in ("%FOUND%") do set "FOUND=%%~sd"
exit /b 0

:download
set "NEEDED=Java 25 or newer"
if "%PROGRAM%"=="javac" set "NEEDED=JDK 25 or newer"
if defined ARM set "NEEDED=%NEEDED% for x64 (JavaFX has no build for Windows on ARM)"
if defined ARM set THERE=only one for ARM in "%ARM%"
set PROBLEM=needs %NEEDED%, but found %THERE%
rem The search has rejected what the cache holds. Windows refuses to rename a JDK that is in use.
if exist "%JDKS%\%JDK_NAME%" ren "%JDKS%\%JDK_NAME%" "old-%RANDOM%" > nul 2>&1
call "%TEMURIN%"
if errorlevel 1 exit /b 0
call :search
if not defined FOUND echo lifeboat: cannot use the JDK in "%JDKS%\%JDK_NAME%"; delete that folder and start again 1>&2
exit /b 0

:beside
if not "%~1"=="" call :try "%~dp1.."
exit /b 0

:below
for /d %%d in ("%~1\*") do call :try "%%~d"
exit /b 0

:try
rem Sets FOUND to the folder %1 if it holds a Java that is new enough, and none was found yet. Otherwise notes what it holds.
if defined FOUND exit /b 0
if "%~1"=="" exit /b 0
if not exist "%~1\bin\java.exe" exit /b 0
if not exist "%~1\release" exit /b 0
set "VERSION=0"
rem "eol=M" skips the long line of MODULES.
for /f "usebackq eol=M tokens=1,2 delims==" %%k in ("%~1\release") do if "%%k"=="JAVA_VERSION" set "VERSION=%%~l"
if "%VERSION:~0,2%"=="1." set "VERSION=%VERSION:~2%"
for /f "delims=.-+" %%m in ("%VERSION%") do set "VERSION=%%m"
if %VERSION% GTR %NEWEST% set THERE=only Java %VERSION% in "%~f1"
if %VERSION% GTR %NEWEST% set "NEWEST=%VERSION%"
if %VERSION% LSS 25 exit /b 0
if not exist "%~1\bin\%PROGRAM%.exe" set THERE=only a Java %VERSION% without a compiler in "%~f1"
if not exist "%~1\bin\%PROGRAM%.exe" exit /b 0
set "ARCH="
for /f "usebackq eol=M tokens=1,2 delims==" %%k in ("%~1\release") do if "%%k"=="OS_ARCH" set "ARCH=%%~l"
if not "%ARCH%"=="aarch64" goto usable
rem A Java for ARM opens a window only if it includes JavaFX. A stick may also bring one to an x64 machine.
set THERE=only one for ARM in "%~f1"
if not "%PROCESSOR_IDENTIFIER:~0,3%"=="ARM" exit /b 0
if "%PROGRAM%"=="java" if exist "%~1\lib\javafx.properties" goto usable
if not defined ARM set "ARM=%~f1"
exit /b 0

:usable
set "FOUND=%~f1"
exit /b 0
