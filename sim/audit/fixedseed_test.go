package audit

import _ "highwater/tests/support/fixedseed"
