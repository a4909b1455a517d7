import { Fault } from '../fault'
import { writeDecimal } from '../numbers/decimal'
import { attempt, type Comparison, type Minimum, minimumOf, type Vote } from './compare'

/** In “a:100>80*”, the provider a has an average of 100 that is heading for 80, and was converted. “100T” is in an unconverted USDT. */
export const votesOf = (text: string) =>
  text.split(' ').map((word, at) => {
    const [, provider = `p${at}`, amount = '', latest, mark] = /^(?:(\w):)?(-?[\d.]+)(?:>([\d.]+))?([*T])?$/.exec(word) ?? []
    return {
      source: { title: `s${at}`, provider },
      amount,
      latest,
      unconverted: mark === '*' ? '1' : undefined,
      stablecoin: mark === 'T' ? 'USDT' : undefined,
    }
  })

/** Returns what a comparison makes of some votes: its result in a few words, or its fault. */
export function describeComparison<Settings extends { minSources?: number }>(
  compare: (votes: Vote[], rules: Settings & { minimum: Minimum }, subject: string) => Comparison<Vote>,
  text: string,
  settings: Settings,
): string | Fault {
  const votes = votesOf(text)
  const minimum = minimumOf(votes, settings.minSources ?? 2)
  const found = attempt(() => compare(votes, { ...settings, minimum }, 'The sources'))
  if (found instanceof Fault) return found
  const left = [...found.outliers, ...found.dissenters].map(({ amount }) => `not ${amount}`)
  return [found.median && writeDecimal(found.median), ...left, ...(found.apart ? ['apart'] : [])].join(', ')
}
