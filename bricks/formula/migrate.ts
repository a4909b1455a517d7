import type { Migrate } from '../kit'
import { withWireUnits } from '../kit/formula'
import { migrateFormula } from '../kit/formula/migrate'
import { formulaConfig } from './config'

/** Version 1’s default formula added 2 %. Up to version 2, a time was a number of milliseconds. */
export const migrate: Migrate = ({ version, settings: stored, inputs }) => {
  const settings = version === 1 ? { ...stored, expression: stored.expression ?? 'value * 1.02' } : stored
  const { data: config } = formulaConfig.safeParse(settings)
  if (!config) return { verdict: 'same', settings }
  const { expression, ...verdict } = migrateFormula(config.expression, withWireUnits(config.inputs, inputs))
  return { ...verdict, settings: expression === config.expression ? settings : { ...settings, expression } }
}
