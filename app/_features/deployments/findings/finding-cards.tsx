'use client'
import { useHasRole } from '@/app/_client/use-session'
import { ConsumerEffect } from '@/app/_editor/deploy/consumer/consumer-effect'
import type { Finding } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { Notice, type NoticeProps } from '../notices/notice'
import { type ActionContext, actionOf } from './actions'
import { type FindingGroup, groupFindings, groupKeyOf, isOfOpenItems } from './group-findings'
import { findingTexts as texts } from './texts'

const OpenItemsCard = lazyComponent(async () => (await import('../open-items/open-items-card')).OpenItemsCard, { rare: true })
const DismissSettings = lazyComponent(async () => (await import('../open-items/dismiss-buttons')).DismissSettingsButton, { rare: true })

/** One card for each cause of a deployment’s findings. */
export function FindingCards(props: Omit<ActionContext, 'isAdmin'>) {
  const context = { ...props, isAdmin: useHasRole('admin') }
  return groupFindings(props.deployment.findings ?? []).map((group) => (
    <FindingCard key={groupKeyOf(group.first)} {...group} context={context} />
  ))
}

/** The id of the open items’ card, whatever their causes. The alerts of releases up to 0.5.0 link to it. */
const OPEN_ITEMS_ANCHOR = 'finding-open-items'

function FindingCard({ context, ...group }: FindingGroup & { context: ActionContext }) {
  const { first } = group
  const all = [first, ...group.others, ...group.symptoms]
  // The finding of a short Safe stands for that of the items which wait for it.
  const symptoms = group.symptoms.filter((finding) => !isOfOpenItems(finding))
  const { harm, remedy, detail, runId, fix, sinceMs } = first
  const others = isOfOpenItems(first) ? [] : group.others
  const itemCauses = all.filter((finding) => isOfOpenItems(finding) && !finding.isSymptom)
  const hasSeveralCauses = itemCauses.length > 1
  const headline = hasSeveralCauses && first.cause === 'open_items' ? texts.itemCauses.headline(itemCauses.length) : first.headline
  const { role, consumer } = context.deployment
  const isSettings = first.cause === 'settings_lost'
  const { button, step = remedy } = actionOf(first, context) ?? {}
  const card: NoticeProps = {
    anchors: [...(isOfOpenItems(first) ? [OPEN_ITEMS_ANCHOR] : []), ...all.map((finding) => finding.card)],
    tone: all.some(({ level }) => level === 'failing') ? 'bad' : all.every(({ level }) => level === 'advice') ? 'neutral' : 'warn',
    headline,
    text: [others.length > 0 && texts.more(others.length), harm, step].filter(Boolean).join(' '),
    sinceMs,
  }
  const folded = [
    detail && !isOfOpenItems(first) && (
      <p key="detail" className="whitespace-pre-line">
        {detail}
      </p>
    ),
    step !== remedy && <p key="remedy">{remedy}</p>,
    fix?.kind === 'replace_key' && fix.command && (
      <code key="command" className="figures select-all">
        {fix.command}
      </code>
    ),
    first.cause === 'value_held' && consumer && <ConsumerEffect key="consumer" of="stop" />,
    isSettings && runId && role !== 'viewer' && (
      <div key="dismiss">
        <DismissSettings deployment={context.deployment} runId={runId} />
      </div>
    ),
    !isSettings && runId && (
      <p key="run" className="flex gap-4">
        <TextLink href={`/runs/${runId}`}>{texts.actions.run}</TextLink>
        {role !== 'viewer' && <TextLink href={`/w/new?run=${runId}`}>{texts.actions.editRun}</TextLink>}
      </p>
    ),
    others.length > 0 && <Related key="others" title={texts.others} findings={others} context={context} />,
    hasSeveralCauses && <Related key="causes" title={texts.itemCauses.title} findings={itemCauses} context={context} />,
    symptoms.length > 0 && <Related key="symptoms" title={texts.symptoms} findings={symptoms} context={context} />,
  ].filter(Boolean)
  const whole = { ...card, action: button, children: folded.length > 0 && folded }
  // A truncated reason may end before it names the cause.
  const hasWholeReason = symptoms.some((one) => one.headline === harm) && !harm.endsWith('…')
  const isExplained = first.cause === 'safe_short_of_funds' || hasWholeReason
  return isOfOpenItems(first) ? <OpenItemsCard {...context} card={whole} isExplained={isExplained} /> : <Notice {...whole} />
}

/** Lists further findings. It leaves out a symptom’s detail, a failed run’s reason and a second top-up, which would repeat the cause. */
const Related = ({ title, findings, context }: { title: string; findings: readonly Finding[]; context: ActionContext }) => (
  <div>
    <h3 className="font-medium text-ink">{title}</h3>
    <ul>
      {findings.map((finding) => (
        <li key={finding.card + finding.headline} className="flex flex-wrap items-center gap-x-3 py-0.5">
          {finding.isSymptom && finding.cause === 'runs_failing' ? finding.message : finding.headline}{' '}
          {!finding.isSymptom && `${finding.harm} ${finding.detail ?? ''}`}
          {finding.fix?.kind !== 'fund' && actionOf(finding, context)?.button}
        </li>
      ))}
    </ul>
  </div>
)
