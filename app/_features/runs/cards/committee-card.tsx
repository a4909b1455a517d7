import { ShieldAlert, ShieldCheck } from 'lucide-react'
import { workerPath } from '@/app/_features/simulator/people/paths'
import { markTexts } from '@/app/_graph/marks/texts'
import { WorkerSquare } from '@/app/_graph/marks/worker-squares'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { NumberValue } from '@/app/_ui/display/number-value'
import { type Column, Table } from '@/app/_ui/display/table'
import { formatClock, formatCount, shortenId } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import type { MemberView, RunView } from '@/engine/core'
import { attestationChecksOf, findInvalidReason, type RunChecks } from '../evidence/member-checks'
import { firstNumber, formatPorts, type PortFormat, priceUnit } from '../figures'
import { MemberName } from '../member-name'
import { operatorTexts } from '../operator-texts'
import { faultsOf, memberState, observedValues, orderMembers } from '../run-labels'
import { runTexts } from '../texts'

const texts = runTexts.committee

/** Each committee member’s observation and signature, and the result of verifying that signature in the browser. */
export function CommitteeCard({
  view,
  brick,
  format,
  checks,
  hasOperators,
}: {
  view: RunView
  brick: string | undefined
  format: PortFormat
  checks: RunChecks | undefined
  hasOperators: boolean
}) {
  const { committee, members } = view
  const quorum = committee && markTexts.quorum.of(committee.n, committee.q, committee.f)
  const columns = columnsOf(view, brick, format, unitOf(view, brick), checks)
  return (
    <Card
      flush
      title={texts.title}
      hint={quorum && (hasOperators ? operatorTexts.hint(quorum) : texts.hint(quorum, formatCount(committee.rosterSize)))}
    >
      <Table
        caption={texts.title}
        columns={hasOperators ? [OPERATOR_COLUMN, ...columns.filter(({ id }) => id !== 'stake')] : [WORKER_COLUMN, ...columns]}
        rows={orderMembers(members)}
        rowKey={({ address }) => address}
      />
    </Card>
  )
}

const unitOf = ({ agreement, members }: RunView, brick: string | undefined) =>
  priceUnit(
    brick === undefined ? undefined : (agreement?.values[brick] ?? members.map((member) => observedValues(member, brick)).find(Boolean)),
  )

const WORKER_COLUMN: Column<MemberView> = {
  id: 'worker',
  head: texts.worker,
  cell: (member) => (
    <span className="flex items-center gap-2 whitespace-nowrap">
      <WorkerSquare state={memberState(member)} />
      <HoverPrefetchLink href={workerPath('server', member.index)} className="rounded-1 hover:text-accent hover:underline">
        {member.city}
      </HoverPrefetchLink>
      <span className="figures ml-auto pl-3 text-2xs text-ink-3 max-sm:hidden">{String(member.index).padStart(5, '0')}</span>
    </span>
  ),
}

const OPERATOR_COLUMN: Column<MemberView> = {
  id: 'operator',
  head: operatorTexts.column,
  cell: (member) => (
    <span className="flex items-center gap-2">
      <WorkerSquare state={memberState(member)} />
      <MemberName member={member} />
      <span title={member.address} className="figures ml-auto whitespace-nowrap pl-3 text-2xs text-ink-3 max-sm:hidden">
        {shortenId(member.address, 6, 4)}
      </span>
    </span>
  ),
}

function columnsOf(
  view: RunView,
  brick: string | undefined,
  format: PortFormat,
  unit: string | undefined,
  checks: RunChecks | undefined,
): Column<MemberView>[] {
  const isRunning = view.status.kind === 'running'
  const among = view.members.flatMap((member) => firstNumber(observedValues(member, brick), format)?.value ?? [])
  return [
    {
      id: 'observed',
      head: texts.observed(unit),
      numeric: true,
      cell: (member) => <Observed member={member} brick={brick} format={format} among={among} />,
    },
    { id: 'stake', head: texts.stake, numeric: true, wideOnly: true, cell: ({ stakePha }) => formatCount(stakePha) },
    {
      id: 'attestation',
      head: texts.attestation,
      wideOnly: true,
      cell: ({ attestations: [first] }) =>
        first ? (
          <span className="figures" title={first.signature}>
            {shortenId(first.signature, 6, 4)}
          </span>
        ) : (
          <span className="text-ink-3">{isRunning ? texts.notYet : texts.notSigned}</span>
        ),
    },
    {
      id: 'signed',
      head: texts.signedAt,
      numeric: true,
      wideOnly: true,
      cell: ({ attestations: [first] }) =>
        first && <span title={formatClock(first.atMs, 'ms')}>{formatClock(first.atMs, 'ms').slice(5)}</span>,
    },
    {
      id: 'checked',
      head: <span className="max-sm:sr-only">{texts.checked}</span>,
      cell: (member) => <SignatureCheck member={member} view={view} checks={checks} />,
    },
  ]
}

interface ObservedProps {
  member: MemberView
  brick: string | undefined
  format: PortFormat
  /** The numbers that the committee observed. */
  among: readonly string[]
}

function Observed({ member, brick, format, among }: ObservedProps) {
  const { sight } = member
  const values = observedValues(member, brick)
  const number = firstNumber(values, format)
  if (number) return <NumberValue {...number} among={among} />
  const shown = formatPorts(values, format)
  // JSON objects and lists are truncated, because they would push the other columns out of the card.
  if (shown !== undefined && /^[[{]/.test(shown))
    return (
      <span title={shown} className="ml-auto block max-w-32 truncate md:max-w-72">
        {shown}
      </span>
    )
  if (shown !== undefined) return <>{shown}</>
  const none = brick === undefined && (sight.state === 'in' || sight.state === 'heard') ? texts.trigger : noValueReason(member)
  return (
    <span className="font-sans text-ink-3">
      {sight.state === 'waiting' ? texts.notYet : faultsOf({ sight }) === undefined ? none : texts.nothing}
    </span>
  )
}

/** A member may have observed only other values, and an operator’s node may be offline or may refuse. None of these is a timeout. */
function noValueReason({ operator, sight }: MemberView): string {
  if ('observation' in sight && Object.keys(sight.observation?.values ?? {}).length > 0) return texts.nothing
  if (operator === undefined) return texts.none
  return sight.state === 'rejected' ? runTexts.saw.rejected : sight.state === 'silent' ? operatorTexts.silent : texts.nothing
}

function SignatureCheck({ member, view, checks }: { member: MemberView; view: RunView; checks: RunChecks | undefined }) {
  const attestationChecks = attestationChecksOf(member, checks)
  const observationCheck = checks?.observations[member.address]
  const invalidReason = findInvalidReason(member, checks)
  if (invalidReason !== undefined)
    return (
      <span className="flex items-center gap-1.5 text-bad" title={invalidReason}>
        <ShieldAlert size={14} aria-hidden="true" className="shrink-0" />
        <span className="font-strong">
          {runTexts.verified.invalid}
          <span className="sr-only">: {invalidReason}</span>
        </span>
      </span>
    )
  if (attestationChecks.length === 0 && !observationCheck)
    return <span className="text-ink-3 max-sm:sr-only">{member.attestations.length > 0 ? texts.checking : ''}</span>
  const firstSent = Math.min(...view.settlements.map(({ signedMs }) => signedMs ?? Number.POSITIVE_INFINITY))
  const isSignedAfterSend = member.attestations.length > 0 && member.attestations.every(({ atMs }) => atMs > firstSent)
  return (
    <span className="flex items-center gap-1.5 whitespace-nowrap text-ok">
      <ShieldCheck size={14} aria-hidden="true" className="shrink-0" />
      <span className="max-sm:sr-only">
        {attestationChecks.length === 0 ? texts.sawValid : isSignedAfterSend ? texts.validSpare : texts.valid}
      </span>
    </span>
  )
}
