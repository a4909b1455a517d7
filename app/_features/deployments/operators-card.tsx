'use client'
import { Replace } from 'lucide-react'
import { useState } from 'react'
import { OperatorPresence } from '@/app/_editor/deploy/operator-presence'
import { operatorTexts } from '@/app/_editor/deploy/operator-texts'
import type { Deployment, NamedOperator } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Mono } from '@/app/_ui/display/mono'
import { ToneText } from '@/app/_ui/display/tone-text'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { controlTexts } from './feed/control-texts'
import { RecoveryStatus } from './recovery-status'

const texts = controlTexts.operators
const TONES = { current: 'ok', pending: 'warn', unopened: 'idle', unknown: 'warn' } as const

const ReplaceSheet = lazyComponent(() => import('./replace-sheet').then(({ ReplaceSheet }) => ReplaceSheet), { rare: true })

/** The operators that the owner signed for, whether each chain’s anchor has that list yet, and whether they could recover the deployment. */
export function OperatorsCard({ deployment, operators }: { deployment: Deployment; operators: readonly NamedOperator[] }) {
  const [isReplacing, setReplacing] = useState(false)
  const { committee, handovers, role, status, versions } = deployment
  const operatorVersions = versions.filter(({ signed: { act } }) => 'terms' in act && 'operators' in act.terms.committee)
  const isFirstList = operatorVersions.length === 1
  return (
    <Card
      title={texts.title}
      end={
        role !== 'viewer' &&
        status !== 'closed' && (
          <Button size="sm" icon={<Replace size={13} aria-hidden="true" />} onClick={() => setReplacing(true)}>
            {operatorTexts.replace}
          </Button>
        )
      }
    >
      <p className="text-ink-2 text-xs">{operatorTexts.trust(committee.n, committee.q)}</p>
      <ul aria-label={texts.title} className="mt-2 text-xs">
        {operators
          .toSorted((a, b) => a.name.localeCompare(b.name))
          .map((operator) => (
            <li key={operator.address} className="flex flex-wrap items-center gap-x-4 gap-y-0.5 border-line border-t py-1.5">
              <span className="min-w-0 flex-1 break-words">
                {operator.isKnown ? <TextLink href={`/operators/${operator.address}`}>{operator.name}</TextLink> : operator.name}
              </span>
              <Mono className="break-all text-ink-2 max-xl:order-last max-xl:basis-full">{operator.address}</Mono>
              <span className="text-right xl:w-52">
                <OperatorPresence operator={operator} />
              </span>
            </li>
          ))}
      </ul>
      {handovers.length > 0 && (
        <ul aria-label={texts.sets} className="flex flex-col gap-1 border-line border-t pt-2 text-xs">
          {handovers.map(({ chain, chainName, state }) => (
            <li key={chain} className="flex flex-wrap items-center justify-between gap-x-4">
              <span className="text-ink-3">{texts.setOn(chainName)}</span>
              <ToneText tone={TONES[state]}>{state === 'pending' && isFirstList ? texts.firstHandover : texts.set[state]}</ToneText>
            </li>
          ))}
        </ul>
      )}
      {deployment.runtimeWarnings?.map(({ code, message, remedy }) => (
        <p key={code} className="wrap-anywhere mt-2 border-line border-t pt-2 text-ink-2 text-xs">
          <span className="text-warn">{message}</span> {remedy}
        </p>
      ))}
      {deployment.recovery && <RecoveryStatus recovery={deployment.recovery} />}
      {isReplacing && <ReplaceSheet deployment={deployment} onOpenChange={setReplacing} />}
    </Card>
  )
}
