import type { Problem, ProblemKind } from '../state/problems'
import { firstLine } from './widgets/code/locate-issue'
import type { WidgetProps } from './widgets/widget'

/** Returns a field’s first message of each kind. */
export function fieldMessages(problems: readonly Problem[]): Pick<WidgetProps, 'error' | 'warning' | 'step'> {
  const messageOf = (wanted: ProblemKind) => problems.find(({ kind }) => kind === wanted)?.message
  const step = messageOf('unfinished')
  return { error: messageOf('wrong'), warning: messageOf('warning'), step: step && firstLine(step) }
}
