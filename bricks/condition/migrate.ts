import { type Migrate, type StoredBrick, type Verdict, withoutOption } from '../kit'
import { COMPARED_BY_TYPE, judgeEquality, judgeTimeUnit } from '../kit/comparison/migrate'
import { conditionConfig, isOrder, takesRight } from './config'

const SAME: Verdict = { verdict: 'same' }

/** The settings are unchanged. Earlier versions guessed a value’s type from its spelling, which matters only for equality and truth. */
export const migrate: Migrate = (stored) => ({ ...judge(stored), settings: stored.settings, guessedInputTypes: true })

function judge({ version, settings, inputs, constants }: StoredBrick): Verdict {
  const { data: config } = conditionConfig.safeParse(settings)
  if (!config) return SAME
  const { operator, right: text, ss58 } = config
  const [left, right] = [inputs.left, inputs.right].map((type) => withoutOption(type)?.kind)
  if (!takesRight(operator))
    return left === 'bool'
      ? SAME
      : { verdict: 'corrected', change: 'The texts “true” and “false” and the numbers 1 and 0 now count as true and false.' }
  if (right === undefined) {
    if (text === null) return SAME
    return isOrder(operator) ? (judgeTimeUnit(inputs.left, text) ?? SAME) : judgeEquality({ version, type: inputs.left, text, ss58 })
  }
  if (isOrder(operator)) return SAME

  const isFixedText = right === 'text' && (left === 'text' || left === 'json')
  if (isFixedText && constants.right !== undefined) return judgeEquality({ version, type: inputs.left, text: constants.right, ss58 })
  const hasOneSpelling = (kind: string | undefined) => ['decimal', 'price', 'time', 'bool', 'address', 'bytes'].includes(kind ?? '')
  const isTextBesideHex = [left, right].includes('text') && (hasOneSpelling(left) || hasOneSpelling(right))
  return (hasOneSpelling(left) && hasOneSpelling(right)) || (version > 1 && isTextBesideHex) ? SAME : COMPARED_BY_TYPE
}
