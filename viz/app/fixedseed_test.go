package app

import _ "highwater/tests/support/fixedseed"
