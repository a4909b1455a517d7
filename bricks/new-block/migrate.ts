import type { Migrate } from '../kit'
import { withFinalizedDefault } from '../kit/watch/migrate'

/** Version 1 differed only in its default finality. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings: withFinalizedDefault(settings) })
