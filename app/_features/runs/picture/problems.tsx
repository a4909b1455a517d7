import { CircleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { Run } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { docsHref } from '@/app/_ui/docs-href'
import { Fold } from '@/app/_ui/layout/fold'
import type { RunView } from '@/engine/core'
import { compareHrefOf } from '../cards/compare-href'
import { faultsOf, nameOf } from '../run-labels'
import { runTexts } from '../texts'
import { hasProblem } from './source-rows'
import { pictureTexts } from './texts'

const MAX_SHOWN = 4

interface Problem {
  key: string
  who: string
  text: ReactNode
}

/** Why sources and members gave no value, for all of a run’s values. A reason may come from a node, so it is only shown as plain text. */
export function Problems({ run, view, chains }: { run: Run; view: RunView; chains: NamedChains }) {
  const problems = [...sourceProblemsOf(run, chains), ...memberProblemsOf(view)]
  if (problems.length === 0) return null
  return (
    <section aria-label={pictureTexts.problems} className="border-line border-t px-4 py-3 text-xs xl:px-6">
      <List problems={problems.slice(0, MAX_SHOWN)} />
      {problems.length > MAX_SHOWN && (
        <Fold title={pictureTexts.moreProblems(problems.length - MAX_SHOWN)}>
          <List problems={problems.slice(MAX_SHOWN)} />
        </Fold>
      )}
    </section>
  )
}

const List = ({ problems }: { problems: readonly Problem[] }) => (
  <ul className="flex flex-col gap-1.5">
    {problems.map(({ key, who, text }) => (
      <li key={key} className="flex gap-2">
        <CircleAlert size={14} aria-hidden="true" className="mt-px shrink-0 text-bad" />
        <span className="wrap-anywhere min-w-0 text-ink-2">
          <span className="font-medium text-ink">{who}:</span> {text}
        </span>
      </li>
    ))}
  </ul>
)

function sourceProblemsOf({ id, role, sources = [] }: Run, chains: NamedChains): Problem[] {
  return sources.filter(hasProblem).map((source) => {
    const { node, entry, name, state, code, message } = source
    // The page’s header has the same link for the only source.
    const href = compareHrefOf(role === 'viewer' || sources.length === 1 ? undefined : id, source)
    // A request’s error starts with its host, which is also the source’s name.
    const reason = message?.startsWith(`${name} `) ? message.slice(name.length + 1) : message
    const text = (
      <>
        <span className="mr-1">{reason ?? pictureTexts.sources.states[state]}</span>{' '}
        {code && (
          <TextLink href={docsHref(code)} className="figures mr-1 font-normal text-2xs underline">
            {code}
          </TextLink>
        )}{' '}
        {href && (
          <TextLink href={href} className="underline">
            {runTexts.compare}
          </TextLink>
        )}
      </>
    )
    return { key: `source ${node} ${entry}`, who: withChainNames(name, chains), text }
  })
}

/** Members that give the same reason share a line. An error that all of them have is left out, because the run’s own reason gives it. */
function memberProblemsOf({ events, members }: RunView): Problem[] {
  const isSameError = new Set(members.map(faultsOf)).size === 1
  const rejections = events.flatMap(({ type, data }) => (type === 'observation.rejected' ? data : []))
  const namesByReason = new Map<string, Set<string>>()
  for (const member of members) {
    const refusals = rejections.filter(({ worker }) => worker === member.address).map(({ reason }) => reason)
    for (const reason of isSameError ? refusals : refusals.concat(faultsOf(member) ?? []))
      namesByReason.set(reason, (namesByReason.get(reason) ?? new Set<string>()).add(nameOf(member)))
  }
  return [...namesByReason].map(([reason, names]) => ({ key: `member ${reason}`, who: [...names].join(', '), text: reason }))
}
