package i18n_test

import _ "highwater/internal/testutil/fixedseed"
