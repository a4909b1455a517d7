'use client'
import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { TextLink } from '@/app/_ui/controls/text-link'
import { formatCount } from '@/app/_ui/format'
import { DEFAULT_MIN_CONFIDENCE, type SettlementPoint } from '@/engine/core'
import { ApproversSection } from '../approvers/approvers-section'
import { countApprovers } from '../approvers/proposal-texts'
import { ConsumerSection } from '../consumer/consumer-section'
import { approversOfForm, type FormContext, generationFor, mayRewindState, readStake } from '../deploy-form'
import { FeedSettingsSection } from '../sections/feed-settings-section'
import { CommitteeSection, ConfidenceSection, type PolicyProps, StakeSection } from '../sections/policy-sections'
import { SubstrateSection } from '../substrate/substrate-section'
import { deployTexts as texts } from '../texts'
import { DetailsSection } from './details-section'
import { needsAttention, placeOfConsumer, splitChainSettings } from './fold'
import { RegionsSection } from './regions-section'
import { RequestRateSection } from './request-rate-section'
import { StateSection } from './state-section'
import { TakeoverSection } from './takeover-section'

interface AdvancedSectionProps extends PolicyProps {
  context: FormContext
  settlements: readonly SettlementPoint[]
  revision: number | undefined
}

/** Every setting whose default suits most deployments. It opens when one of them needs attention, and only the user closes it. */
export function AdvancedSection({ context, settlements, revision, ...policy }: AdvancedSectionProps) {
  const { form, quote } = policy
  const mustBeOpen = needsAttention(form, quote, context)
  const [isOpen, setOpen] = useState(mustBeOpen)
  if (mustBeOpen && !isOpen) setOpen(true)
  const stakePha = readStake(form.stake)
  const hasWorkers = form.runBy === 'workers'
  const generation = generationFor(form, context)
  const { folded } = splitChainSettings(form, context)
  const read = approversOfForm(form, context)
  const values = [
    ...(read.ok && read.approvers ? [countApprovers(read.approvers)] : []),
    ...(hasWorkers ? [texts.workerCount(form.n), ...form.regions] : []),
    ...(hasWorkers && form.minConfidence !== DEFAULT_MIN_CONFIDENCE ? [texts.confidenceOf(form.minConfidence)] : []),
    ...(stakePha === undefined ? [] : [texts.stakeOf(formatCount(stakePha))]),
  ]
  return (
    <section className="border-line border-t">
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          aria-disabled={mustBeOpen || undefined}
          onClick={() => setOpen(!isOpen)}
          className="flex w-full cursor-pointer items-center gap-x-2 px-4 py-4 text-left hover:bg-hover focus-visible:shadow-[inset_0_0_0_2px_var(--accent)] aria-disabled:cursor-default md:px-6"
        >
          <ChevronRight size={14} aria-hidden="true" className={`shrink-0 text-ink-3 ${isOpen ? 'rotate-90' : ''}`} />
          <span className="mr-auto font-strong text-sm">{texts.advanced}</span>{' '}
          <span className="text-right text-ink-3 text-xs">{mustBeOpen ? texts.staysOpen : !isOpen && values.join(' · ')}</span>
        </button>
      </h3>
      {isOpen && (
        <>
          {placeOfConsumer(form, context) === 'folded' && <ConsumerSection {...policy} />}
          {generation === 2 && <FeedSettingsSection {...policy} context={{ ...context, chains: folded }} />}
          <SubstrateSection {...policy} chains={folded} isThrowaway={false} />
          <TakeoverSection {...policy} settlements={settlements} chains={context.chains} generation={generation} />
          <CommitteeSection {...policy} />
          {hasWorkers && <ConfidenceSection {...policy} />}
          {hasWorkers && <RegionsSection {...policy} />}
          {context.focus !== 'approvers' && <ApproversSection {...policy} context={context} />}
          <StakeSection {...policy} />
          {mayRewindState(context.running) && <StateSection {...policy} />}
          {quote && <RequestRateSection hosts={quote.hosts} chains={context.chains} />}
          {quote && <DetailsSection quote={quote} revision={revision} />}
          <p className="px-4 pb-5 text-xs md:px-6">
            <TextLink href="/docs/deploy-settings" target="_blank">
              {texts.manual}
            </TextLink>
          </p>
        </>
      )}
    </section>
  )
}
