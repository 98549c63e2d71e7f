@echo off
rem Finds Java, for lifeboat.cmd in the sources and for that in the portable archive. The argument is the program
rem that it must have: java or javac. Sets JAVA_HOME, or says where to get Java and ends with 69.
set "FOUND="
set "PROGRAM=%~1"
call :try "%JAVA_HOME%"
for %%j in (java.exe) do call :beside "%%~$PATH:j"
for %%v in ("Eclipse Adoptium" Java Microsoft Zulu BellSoft "Amazon Corretto") do call :below "%ProgramFiles%\%%~v"
call :below "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :below "%USERPROFILE%\.jdks"
for /d %%d in ("%USERPROFILE%\scoop\apps\*") do call :try "%%~d\current"
if not defined FOUND goto missing
set "JAVA_HOME=%FOUND%"
exit /b 0

:missing
set "NEEDED=Java 25 or newer"
if "%PROGRAM%"=="javac" set "NEEDED=a JDK 25 or newer, not only a JRE"
echo lifeboat: needs %NEEDED%; install one, for example from https://adoptium.net, or point JAVA_HOME at it 1>&2
exit /b 69

:beside
if not "%~1"=="" call :try "%~dp1.."
exit /b 0

:below
for /d %%d in ("%~1\*") do call :try "%%~d"
exit /b 0

:try
rem Sets FOUND to the folder %1 if it holds a Java that is new enough, and none was found yet.
if defined FOUND exit /b 0
if "%~1"=="" exit /b 0
if not exist "%~1\bin\%PROGRAM%.exe" exit /b 0
if not exist "%~1\release" exit /b 0
set "VERSION=0"
rem "eol=M" skips the long line of MODULES.
for /f "usebackq eol=M tokens=1,2 delims==" %%k in ("%~1\release") do if "%%k"=="JAVA_VERSION" set "VERSION=%%~l"
for /f "delims=.-+" %%m in ("%VERSION%") do set "VERSION=%%m"
if %VERSION% GEQ 25 set "FOUND=%~f1"
exit /b 0
