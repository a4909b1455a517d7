export { test } from '../csp-test.fixture'
