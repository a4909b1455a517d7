'use client'
import { excerptName, formatSetting } from '@/app/_format/format-setting'
import { cx } from '../../../_ui/cx'
import type { Json } from '../../edit/config'
import { versionPanelTexts } from '../../texts/version-panel'
import { type DiffSpan, diffLines, diffWords } from '../diff/diff-lines'
import type { SettingChange } from '../diff/diff-settings'
import { same } from '../same'

const texts = versionPanelTexts
/** The number of context lines that are shown around a change. */
const CONTEXT_LINES = 2

/** A setting before and after: side by side, or line by line where it is a long text. */
export function SettingValues({ change }: { change: SettingChange }) {
  const { path, before, after } = change
  const [beforeText, afterText] = formatSides(change)
  const long = beforeText.includes('\n') || afterText.includes('\n')
  return (
    <div className="min-w-0">
      <p className="figures mb-1 break-words text-2xs text-ink-2">{path.join(' › ')}</p>
      {long ? (
        <LineDiff spans={diffLines(beforeText, afterText)} />
      ) : (
        <Pair beforeText={beforeText} afterText={afterText} before={before} after={after} />
      )}
    </div>
  )
}

function Pair({
  beforeText,
  afterText,
  before,
  after,
}: {
  beforeText: string
  afterText: string
  before: Json | undefined
  after: Json | undefined
}) {
  const words = before === undefined || after === undefined ? undefined : diffWords(beforeText, afterText)
  return (
    <dl className="grid grid-cols-[auto_1fr] gap-x-2 gap-y-1 text-xs">
      <dt className="text-2xs text-ink-3">{texts.settingBefore}</dt>
      <dd className="figures min-w-0 break-words">{before === undefined ? texts.absent : renderSide(words, 'removed', beforeText)}</dd>
      <dt className="text-2xs text-ink-3">{texts.settingAfter}</dt>
      <dd className="figures min-w-0 break-words">{after === undefined ? texts.absent : renderSide(words, 'added', afterText)}</dd>
    </dl>
  )
}

function renderSide(words: DiffSpan[] | undefined, kind: 'removed' | 'added', whole: string) {
  if (!words) return whole
  const Tag = kind === 'removed' ? 'del' : 'ins'
  return words
    .filter((diffSpan) => diffSpan.kind === 'same' || diffSpan.kind === kind)
    .map((diffSpan, at) =>
      diffSpan.kind === 'same' ? (
        diffSpan.text
      ) : (
        // biome-ignore lint/suspicious/noArrayIndexKey: stretches have no name but their place
        <Tag key={at} className={kind === 'removed' ? 'bg-bad-soft text-bad' : 'bg-ok-soft text-ok no-underline'}>
          {diffSpan.text}
        </Tag>
      ),
    )
}

function LineDiff({ spans }: { spans: readonly DiffSpan[] }) {
  return (
    <pre className="figures max-h-60 overflow-auto rounded-2 border border-line bg-field py-1 text-2xs leading-normal">
      {collapseUnchanged(spans).map((line, at) => (
        <span
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no name but their place
          key={at}
          className={cx(
            'block whitespace-pre-wrap break-words px-2',
            typeof line === 'number' ? 'text-ink-3' : line.kind === 'added' ? 'bg-ok-soft' : line.kind === 'removed' ? 'bg-bad-soft' : '',
          )}
        >
          {typeof line === 'number'
            ? `… ${texts.linesSame(line)}`
            : `${line.kind === 'added' ? texts.signs.added : line.kind === 'removed' ? texts.signs.removed : ' '} ${line.text}`}
        </span>
      ))}
    </pre>
  )
}

/** Replaces each run of unchanged lines outside the context with its line count. */
function collapseUnchanged(spans: readonly DiffSpan[]): (DiffSpan | number)[] {
  const isNearChange = (at: number) =>
    spans.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(({ kind }) => kind !== 'same')
  const lines: (DiffSpan | number)[] = []
  for (const [at, diffSpan] of spans.entries()) {
    const last = lines.at(-1)
    if (isNearChange(at)) lines.push(diffSpan)
    else if (typeof last === 'number') lines[lines.length - 1] = last + 1
    else lines.push(1)
  }
  return lines
}

/** Formats both sides. Values that would read the same, such as `5` and `"5"`, are shown as JSON. */
function formatSides({ path, before, after }: SettingChange): [before: string, after: string] {
  const format = (value: Json | undefined) => formatSetting(value, { path, multiline: true })
  const [beforeText, afterText] = [format(before), format(after)]
  if (beforeText !== afterText || before === undefined || after === undefined || same(before, after)) return [beforeText, afterText]
  if (beforeText === excerptName(after)) return [beforeText, texts.otherTypes(beforeText)]
  return [JSON.stringify(before), JSON.stringify(after)]
}
