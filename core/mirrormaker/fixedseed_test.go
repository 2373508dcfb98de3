package mirrormaker

import _ "highwater/tests/support/fixedseed"
