package main

import _ "highwater/tests/support/fixedseed"
