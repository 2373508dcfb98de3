package proofread

import _ "highwater/tests/support/fixedseed"
