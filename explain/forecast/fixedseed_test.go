package forecast

import _ "highwater/tests/support/fixedseed"
