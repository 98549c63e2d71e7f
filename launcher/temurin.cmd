@echo off
rem Offers to download Eclipse Temurin, as temurin.sh does. java.cmd calls this file with PROBLEM, BUNDLED, JDKS and
rem JDK_NAME set. Ends with 0 if the JDK is in JDKS\JDK_NAME, or says what to do and ends with 69.
setlocal EnableExtensions DisableDelayedExpansion
rem Windows' own tools come first, because the tar of Git cannot read a zip file.
set "PATH=%SystemRoot%\System32;%PATH%"
set "MIRROR=https://api.adoptium.net"
if defined LIFEBOAT_JDK_MIRROR set "MIRROR=%LIFEBOAT_JDK_MIRROR%"
if "%MIRROR:~-1%"=="/" set "MIRROR=%MIRROR:~0,-1%"
rem Messages name only the server, because the address may hold a password.
set "SERVER="
for /f "tokens=2 delims=/" %%s in ("%MIRROR%") do set "SERVER=%%s"
for /f "tokens=2 delims=@" %%s in ("%SERVER%") do if not "%%s"=="" set "SERVER=%%s"
set BY_HAND=install JDK 25 with "winget install EclipseAdoptium.Temurin.25.JDK --architecture x64", or unpack one for x64 from https://adoptium.net into "%BUNDLED%"

rem Each step first sets REASON to what its failure means.
set REASON=%PROBLEM%, and a download needs curl.exe and tar.exe, which came with Windows 10 version 1803
for %%t in (curl.exe tar.exe) do if not exist "%SystemRoot%\System32\%%t" goto failed
set REASON=%PROBLEM%, and LIFEBOAT_JDK_MIRROR must start with https:// or http://
if not "%MIRROR:~0,8%"=="https://" if not "%MIRROR:~0,7%"=="http://" goto failed
call :consent
if errorlevel 1 goto failed
call :stage
if errorlevel 1 goto failed
echo lifeboat: downloading Temurin 25 for windows/x64 from %SERVER% 1>&2
call :download
set "CODE=%ERRORLEVEL%"
popd
if "%CODE%"=="0" call :publish
if "%CODE%"=="0" set "CODE=%ERRORLEVEL%"
if exist "%STAGING%" rd /s /q "%STAGING%" > nul 2>&1
if not "%CODE%"=="0" goto failed
echo lifeboat: verified Temurin 25 and saved it in "%JDKS%\%JDK_NAME%" 1>&2
exit /b 0

:failed
echo lifeboat: %REASON%; %BY_HAND% 1>&2
exit /b 69

:consent
set REASON=%PROBLEM%
if /i "%LIFEBOAT_DOWNLOAD_JDK%"=="yes" echo lifeboat: %PROBLEM% 1>&2
if /i "%LIFEBOAT_DOWNLOAD_JDK%"=="yes" exit /b 0
if /i "%LIFEBOAT_DOWNLOAD_JDK%"=="no" exit /b 1
set REASON=%PROBLEM%, and LIFEBOAT_DOWNLOAD_JDK must be yes or no
if defined LIFEBOAT_DOWNLOAD_JDK exit /b 1
set REASON=%PROBLEM%, and a download needs a terminal or LIFEBOAT_DOWNLOAD_JDK=yes
rem "timeout" fails if the input is no terminal.
"%SystemRoot%\System32\timeout.exe" /t 0 > nul 2>&1
if errorlevel 1 exit /b 1
set "REASON=nothing was downloaded"
echo lifeboat: %PROBLEM% 1>&2
set "ANSWER=n"
set /p "ANSWER=lifeboat: download Temurin 25 (about 140 MB) from %SERVER% into %JDKS%? [y/N] " 1>&2
if /i "%ANSWER%"=="y" exit /b 0
if /i "%ANSWER%"=="yes" exit /b 0
exit /b 1

:stage
rem Enters a new folder STAGING, in which no launcher looks for Java. The tools then need no path, which they might
rem read in the system's code page.
set REASON=cannot write to "%JDKS%"
if not exist "%JDKS%" goto name
pushd "%JDKS%"
if errorlevel 1 exit /b 1
rem Ctrl+C leaves such a folder behind. Windows refuses to rename one that a running launcher has entered.
for /d %%d in (part-*) do ren "%JDKS%\%%d" "old-%%d" > nul 2>&1
for /d %%d in (old-*) do rd /s /q "%JDKS%\%%d" > nul 2>&1
popd

:name
rem Launchers that start in the same second draw the same numbers.
set "STAGING=%JDKS%\part-%RANDOM%"
mkdir "%STAGING%" > nul 2>&1
if errorlevel 1 if exist "%STAGING%" goto name
if not exist "%STAGING%" exit /b 1
pushd "%STAGING%"
if errorlevel 1 exit /b 1
exit /b 0

:download
set "CURL=curl.exe --fail --globoff --connect-timeout 60 --speed-limit 1 --speed-time 60"
if "%MIRROR:~0,6%"=="https:" set CURL=%CURL% --proto "=https"
set "ADDRESS=%MIRROR%"
if /i "%MIRROR:~-4%"==".zip" goto fetch
rem The redirect names one release, so a newer one cannot come between checksum and archive.
set "REASON=cannot get the address of Temurin 25 for windows/x64 from %SERVER%"
if defined LIFEBOAT_JDK_MIRROR set "REASON=%REASON%, and LIFEBOAT_JDK_MIRROR names no .zip file"
%CURL% --silent --show-error --output nul --write-out "%%{redirect_url}\n" "%MIRROR%/v3/binary/latest/25/ga/windows/x64/jdk/hotspot/normal/eclipse" > download.address
set "ADDRESS="
for /f %%a in (download.address) do set /p ADDRESS=< download.address
if not defined ADDRESS exit /b 1
rem Adoptium redirects to GitHub, which a network may block by itself.
for /f "tokens=2 delims=/" %%s in (download.address) do set "SERVER=%%s"
for /f "tokens=2 delims=@" %%s in ("%SERVER%") do if not "%%s"=="" set "SERVER=%%s"

:fetch
set "REASON=cannot download the JDK's checksum, the .sha256.txt file next to the archive, from %SERVER%"
call :get download.published "--silent --show-error" .sha256.txt
if errorlevel 1 exit /b 1
set REASON=the download from %SERVER% failed (check the network, and that "%JDKS%" has 500 MB free)
call :get download.zip --progress-bar
if errorlevel 1 exit /b 1

set "REASON=certutil cannot compute the download's SHA-256"
certutil.exe -hashfile download.zip SHA256 > download.computed
if not "%ERRORLEVEL%"=="0" exit /b 1
set "COMPUTED="
for /f "skip=1" %%h in (download.computed) do if not defined COMPUTED set "COMPUTED=%%h"
if not defined COMPUTED exit /b 1
set "REASON=the download does not match its published SHA-256 and was deleted (the network may require a login)"
rem The published text stays in the loop's variable: cmd would interpret the HTML of a login page in any other.
set "MATCHES="
for /f %%h in (download.published) do if /i "%%h"=="%COMPUTED%" set "MATCHES=yes"
if not defined MATCHES exit /b 1

set REASON=cannot unpack the download (check that "%JDKS%" has 500 MB free)
tar.exe -xf download.zip --strip-components 1 1>&2
if errorlevel 1 exit /b 1
del /q download.*
set REASON=the download holds no JDK 25 that runs from "%JDKS%" on this machine
for %%f in (release bin\java.exe bin\javac.exe) do if not exist %%f exit /b 1
set "VERSION=0"
for /f "eol=M tokens=1,2 delims==" %%k in (release) do if "%%k"=="JAVA_VERSION" set "VERSION=%%~l"
for /f "delims=.-+" %%m in ("%VERSION%") do if %%m LSS 25 exit /b 1
for %%d in ("%STAGING%") do "%%~sd\bin\java.exe" -version < nul > nul 2>&1
if not "%ERRORLEVEL%"=="0" exit /b 1
exit /b 0

:get
rem Saves ADDRESS as the file %1, with the options %2 and the suffix %3. Delayed expansion keeps its percent signs.
setlocal EnableDelayedExpansion
%CURL% --location %~2 --output %1 "!ADDRESS!%3"
endlocal & exit /b %ERRORLEVEL%

:publish
rem One rename, which fails if another launcher was faster. It also fails while a virus scanner reads the new files.
set REASON=cannot write to "%JDKS%\%JDK_NAME%"
set "TRIES=30"

:rename
ren "%STAGING%" "%JDK_NAME%" > nul 2>&1
if exist "%JDKS%\%JDK_NAME%" exit /b 0
set /a TRIES-=1
if "%TRIES%"=="0" exit /b 1
rem Unlike "timeout", ping also waits a second without a terminal.
ping -n 2 127.0.0.1 > nul 2>&1
goto rename
