package i18n_test

import _ "highwater/tests/support/fixedseed"
