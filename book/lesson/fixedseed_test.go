package lesson

import _ "highwater/tests/support/fixedseed"
