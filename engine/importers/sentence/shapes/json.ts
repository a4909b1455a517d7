import { truncate } from '../../../../bricks/kit'
import { defaultMinSources, MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { chosenMinimum } from '../../../workflow/compile/min-sources'
import type { Topic } from '../ask/interview'
import { readUrl } from '../ask/typed'
import { drawSettled, settleSources } from '../sources'
import { aggregateTopic, SAMPLE } from '../sources/path'
import { planSources } from '../sources/plan'
import { drawAgreement, settleOnce } from '../sources/wait'
import type { Drafting, Subject } from './drafting'
import { price, readPair } from './price'

const minSourcesTopic = (count: number): Topic<number> => ({
  id: 'minSources',
  about: 'source',
  text: `How many of the ${count} sources must give a value? With fewer, the run fails.`,
  offers: Array.from({ length: count }, (_, at) => String(at + 1)),
  rule: `Give a number from 1 to ${count}.`,
  read: (text) => (/^[1-9]$/.test(text) && Number(text) <= count ? Number(text) : undefined),
  format: (min) => `at least ${min} of ${count} must answer`,
})

/** The subject for a number at a URL, or the median of several. It is used for anything that is neither a coin nor the weather. */
export function json(drafting: Drafting): Subject {
  const { interview, reading } = drafting
  const [other] = reading.all('other')
  const currency = reading.all('fiat')[0]?.value ?? 'USD'
  const substituteCoin = other?.value === 'gold' ? 'PAXG' : reading.all('coin')[0]?.value
  const url = interview.settle({
    id: 'source',
    text: `${other ? `There is no built-in source for “${other.text}”. ` : ''}Which URL should the value be read from?`,
    offers: [...(other && substituteCoin ? [`${substituteCoin}/${currency}`] : []), SAMPLE],
    example: 'https://api.example.com/value',
    read: (text) => readUrl(text) ?? readPair(text),
    format: (source) =>
      source === SAMPLE
        ? 'a simulated value for now'
        : readUrl(source)
          ? `from ${new URL(source).host}`
          : `the price ${source}${source.startsWith('PAXG') ? ', a gold token,' : ''} instead`,
  })
  if (!readUrl(url)) {
    interview.propose('pair', url, 'answer')
    return price(drafting)
  }
  const plan = planSources(drafting, url)
  const count = plan.length
  const minSources = count > 1 ? interview.settle(minSourcesTopic(count), String(defaultMinSources(count))) : 1
  const { sources, maxSpreadAbs } = settleSources(drafting, plan)
  const [{ field, operation, when }] = sources
  const name = operation === 'one' ? (field ?? 'The value') : `T${aggregateTopic.format(operation).slice(1)} of ${field ?? 'the values'}`
  return {
    name: count > 1 ? `${name} from ${count} sources` : `${name} at ${new URL(url).hostname.slice(0, 60)}`,
    offers: [],
    every: '5 min',
    waits: when !== undefined || interview.peek('once') === 'once',
    draw(run, condition) {
      const isOnce = settleOnce(drafting, when)
      const settings = {
        name: truncate(name, MAX_NAME_LENGTH),
        ...(interview.by('minSources') !== 'assumed' && chosenMinimum(minSources, count)),
        ...(maxSpreadAbs && { maxSpreadAbs }),
      }
      const awaited = isOnce ? when : undefined
      const drawn = drawSettled(drafting, sources, { run, condition, settings, isFinal: awaited !== undefined })
      // A price has a lower unset minimum, and only the drawn brick shows whether the value is one.
      const assumed = interview.chips.find(({ id, by }) => id === 'minSources' && by === 'assumed')
      if (assumed && drawn.minSources) assumed.label = minSourcesTopic(count).format(drawn.minSources)
      return drawAgreement(drafting, drawn.value, awaited, isOnce)
    },
  }
}
