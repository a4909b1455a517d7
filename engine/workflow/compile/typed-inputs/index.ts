export { bricksNeeded, constantsAt } from './constants'
export { findMisreadConstants, findMisreadInputs } from './migrate'
export { moveDiagnosticsToInputs, withConstants } from './with-constants'
