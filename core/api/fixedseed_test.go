package api

import _ "highwater/tests/support/fixedseed"
