export { type CompiledFormula, compileFormula, type FormulaResult } from './compile'
export { withWireUnits } from './conversions'
export { formulaIssue } from './formula-issue'
export { checkTimeUnits } from './time-issues'
