package scene

import _ "highwater/tests/support/fixedseed"
