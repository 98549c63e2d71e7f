#!/bin/sh
# The Finder of macOS starts this on a double click.
exec sh "$(dirname "$0")/lifeboat" "$@"
