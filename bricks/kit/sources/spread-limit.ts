import { decimalSetting } from '../settings'
import { DEFAULT_SPREAD_LIMIT, PRICE_SPREAD_LIMIT } from './limits'

/** The setting with which Sources and Price oracle follow markets that are apart. */
export const spreadLimitSetting = () =>
  decimalSetting().optional().meta({
    title: 'Spread limit',
    widget: 'number',
    unit: '%',
    description: 'Three or more independent sources may be this far apart. Their median is used, and you get an alert. 0 turns this off.',
    advanced: true,
    placeholder: '200 for a price, else 25',
  })

/** Returns the spread limit that applies while the setting is unset. */
export const impliedSpreadLimit = (isPrice: boolean): string => (isPrice ? PRICE_SPREAD_LIMIT : DEFAULT_SPREAD_LIMIT)
