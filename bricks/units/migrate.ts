import type { Migrate } from '../kit'

/** Version 1 converted every value as a quantity, which is still the default. The brick now asks if the value is money. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
