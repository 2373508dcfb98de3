package site

import _ "highwater/tests/support/fixedseed"
