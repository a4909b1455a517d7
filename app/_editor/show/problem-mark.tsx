import { CircleAlert, CircleDashed, TriangleAlert } from 'lucide-react'
import { cx } from '../../_ui/cx'
import type { ProblemKind } from '../state/problems'
import { editorTexts } from '../texts'

/** The icon and the colours of each kind of problem. */
export const PROBLEM_STYLES = {
  unfinished: { Icon: CircleDashed, text: 'text-accent', fill: 'bg-accent-soft' },
  wrong: { Icon: CircleAlert, text: 'text-bad', fill: 'bg-bad-soft' },
  warning: { Icon: TriangleAlert, text: 'text-warn', fill: 'bg-warn-soft' },
} as const

/** The icon of a kind of problem. Beside a text that says the same, it is hidden from screen readers with `isDecorative`. */
export function ProblemMark({
  kind,
  size = 13,
  isDecorative = false,
  className,
}: {
  kind: ProblemKind
  size?: number
  isDecorative?: boolean
  className?: string
}) {
  const { Icon, text } = PROBLEM_STYLES[kind]
  const accessibility = isDecorative ? { 'aria-hidden': true } : { role: 'img', 'aria-label': editorTexts.problemKinds[kind] }
  return <Icon size={size} {...accessibility} className={cx('shrink-0', text, className)} />
}
