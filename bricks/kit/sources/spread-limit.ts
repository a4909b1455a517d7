import { decimalSetting } from '../settings'
import { DEFAULT_SPREAD_LIMIT, PRICE_SPREAD_LIMIT } from './limits'

const META = {
  title: 'Spread limit',
  widget: 'number',
  unit: '%',
  description: 'Three or more independent sources may be this far apart. Their median is used, and you get an alert. 0 turns this off.',
  advanced: true,
} as const

/** The setting with which Sources and Price oracle follow markets that are apart. */
export const spreadLimitSetting = () =>
  decimalSetting()
    .optional()
    .meta({ ...META, placeholder: '200 for a price, else 25' })

/** The same setting in Sources 2 and Price oracle 5, where prices have no default of their own. */
export const fixedSpreadLimitSetting = () => decimalSetting().default(DEFAULT_SPREAD_LIMIT).meta(META)

/** Returns the spread limit that applies while the setting is unset. */
export const impliedSpreadLimit = (isPrice: boolean): string => (isPrice ? PRICE_SPREAD_LIMIT : DEFAULT_SPREAD_LIMIT)
