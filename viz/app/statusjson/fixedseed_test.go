package statusjson

import _ "highwater/tests/support/fixedseed"
