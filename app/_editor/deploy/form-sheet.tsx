'use client'
import { useState } from 'react'
import type { Problem } from '@/app/_client/api'
import { isTrialChain } from '@/app/_format/chain-names'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import { Button } from '@/app/_ui/controls/button'
import { ToneText } from '@/app/_ui/display/tone-text'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Sheet, SheetSection } from '@/app/_ui/overlays/sheet'
import { useMediaQuery } from '@/app/_ui/use-media-query'
import { bricks } from '@/bricks'
import { catalogueOf, usesDemoData } from '@/engine/core'
import { FrequencySection } from '../frequency/frequency-section'
import { isUntitled } from '../save/is-untitled'
import { AdvancedSection } from './advanced/advanced-section'
import { placeOfConsumer, splitChainSettings } from './advanced/fold'
import { ApproversSection } from './approvers/approvers-section'
import { ChecksLine } from './checks/checks-line'
import { ConsequenceCount, ConsequencesSection } from './consequences/consequences-section'
import { explainUnconfirmed } from './consequences/list-consequences'
import { ConsumerSection } from './consumer/consumer-section'
import { GoLiveSheet, ReviewSheet } from './go-live/lazy'
import { stepToShow } from './go-live/required-step'
import { operatorTexts } from './operator-texts'
import { LazyRehearsalLine } from './rehearsal/lazy-rehearsal-line'
import { NewPaymentsSection, SafeSection } from './safe/lazy'
import { CallsSection } from './sections/calls-section'
import { ChangeSection } from './sections/change-section'
import { Costs } from './sections/costs'
import { FeedSettingsSection } from './sections/feed-settings-section'
import { FeedsSection } from './sections/feeds-section'
import { NameSection } from './sections/name-section'
import { PermissionsSection } from './sections/permissions-section'
import { PurposeSection } from './sections/purpose-section'
import { RunBySection } from './sections/run-by-section'
import { DeployAction, SignSection } from './sections/sign-section'
import { TargetsSection } from './sections/targets-section'
import { TimingSection } from './sections/timing-section'
import { WatchSection } from './sections/watch-section'
import type { FormSheetProps } from './sheet-props'
import { SubstrateSection } from './substrate/substrate-section'
import { listTermChanges } from './term-changes'
import { deployTexts } from './texts'
import { useSheetState } from './use-sheet-state'

const catalogue = catalogueOf(bricks)

/** The deploy sheet once its chains and its purpose are known. What is required or dangerous is in view, and the rest is under Advanced. */
export function FormSheet(props: FormSheetProps) {
  const { graph, name, revision, lastDryRun, chains, purpose, goLive, focus, onBacktest } = props
  const { upgrade } = purpose
  const state = useSheetState(props)
  const { deploying, context, content, edits, refiltered, stress, rehearsal, consequences } = state
  const { isReplacing, keepsTerms, isThrowaway, isSafeStale } = state
  const { form, change, quote, quoteProblem, compiled, settlements, stage, generation, isQuoted } = deploying
  // The field stays after the deployment has renamed the workflow.
  const [asksName] = useState(!keepsTerms && isUntitled(graph))
  const policy = { form, change, quote }
  const isLocked = stage.phase !== 'editing' && stage.phase !== 'failed'
  const { forward } = splitChainSettings(form, context)
  const isTrial = Object.values(form.targets).every((drafts) =>
    drafts.every(({ chain }) => chains.some((one) => one.id === chain && isTrialChain(one))),
  )
  const runBy = <RunBySection {...policy} context={context} directory={deploying.directory} />
  const feedSettings = generation === 2 && <FeedSettingsSection {...policy} context={{ ...context, chains: forward }} />
  const substrateSettings = <SubstrateSection {...policy} chains={forward} isThrowaway={isThrowaway} />
  const chainSettings = (
    <>
      {feedSettings}
      {substrateSettings}
    </>
  )
  // In one column, the aside comes last, where the cost would need a scroll.
  const isOneColumn = useMediaQuery('(width < 48rem)')
  const isTall = useMediaQuery('(height >= 40rem)')
  const costs = <Costs {...deploying} />
  const signing = <SignSection deploying={deploying} chains={chains} />
  const step = goLive && !isLocked ? stepToShow(goLive.answers, deploying, chains, content) : 'sign'
  if (goLive && step !== 'sign')
    return (
      <GoLiveSheet
        goLive={goLive}
        deploying={deploying}
        context={context}
        graph={graph}
        content={content}
        step={step}
        name={name}
        onEdit={props.onEdit}
        onOpenChange={props.onOpenChange}
      />
    )
  const frame = {
    open: true,
    onOpenChange: props.onOpenChange,
    meta: content && usesDemoData(content, catalogue) ? <DemoDataBadge /> : undefined,
    aside: (
      <>
        {!isOneColumn && !goLive && costs}
        {!(isOneColumn && goLive) && signing}
        {/* Go live’s terms are longer, and would be cut off below the costs. */}
        {!isOneColumn && goLive && costs}
      </>
    ),
    isLocked,
    pinsAction: isOneColumn && isTall,
    action: (
      <DeployAction
        deploying={deploying}
        upgrade={upgrade !== undefined}
        isTrial={isTrial}
        isPending={purpose.waiting}
        unconfirmed={explainUnconfirmed(consequences, form.confirmed)}
      />
    ),
  }
  const error = quoteProblem && <DeployError problem={quoteProblem} onRetry={deploying.refresh} />
  const safe = quote?.safeGrants && !isSafeStale && <SafeSection grants={quote.safeGrants} />
  const naming = asksName && <NameSection name={props.typedName} onChange={props.onTypeName} />
  const checks = (
    <ChecksLine
      graph={graph}
      lastDryRun={keepsTerms ? undefined : lastDryRun}
      dryRun={props.dryRun}
      stress={stress}
      onOpenStressTest={props.onOpenStressTest}
      onBacktest={onBacktest && (() => onBacktest(deploying.quoteRequest))}
    />
  )
  const reach = (
    <>
      {compiled && <PermissionsSection compiled={compiled} quote={quote} chains={chains} />}
      {settlements.length > 0 && (
        <TargetsSection {...policy} graph={graph} settlements={settlements} chains={chains} isQuoted={isQuoted} problem={quoteProblem} />
      )}
      <FrequencySection graph={graph} />
      <CallsSection graph={graph} payloads={lastDryRun.calls} />
    </>
  )
  const timing = quote && isQuoted && <TimingSection timing={quote.timing} graph={graph} onEdit={props.onEdit} />
  const watch = quote && <WatchSection quote={quote} />
  const advanced = <AdvancedSection {...policy} context={context} settlements={settlements} revision={revision} />
  if (goLive) {
    // Only the section on timing explains the risks of a reorg and of a source that can be moved.
    const isTimingRisky = quote !== undefined && (Boolean(quote.timing.bounds) || quote.timing.choices.length > 0)
    return (
      <ReviewSheet
        goLive={goLive}
        deploying={deploying}
        context={context}
        graph={graph}
        name={name}
        frame={frame}
        consequences={consequences}
        lastDryRun={lastDryRun}
        stress={stress.test}
        deployments={purpose.active}
        onEdit={props.onEdit}
        error={error}
        signing={isOneColumn && signing}
        terms={
          <>
            {safe}
            {naming}
            {isOneColumn && costs}
            {reach}
            {isTimingRisky && timing}
            {substrateSettings}
          </>
        }
        details={
          <>
            {checks}
            {runBy}
            {!isTimingRisky && timing}
            {feedSettings}
            {watch}
            {advanced}
          </>
        }
      />
    )
  }
  return (
    <Sheet
      {...frame}
      title={<span className="whitespace-normal break-words">{props.title}</span>}
      badge={<ConsequenceCount consequences={consequences} />}
      facts={
        <fieldset disabled={isLocked} className="contents">
          {error}
          {props.onContinueLive && (
            <SheetSection title={deployTexts.liveBegun.title}>
              <p className="mb-2 text-ink-2 text-xs">{deployTexts.liveBegun.text}</p>
              <Button variant="primary" onClick={props.onContinueLive}>
                {deployTexts.liveBegun.action}
              </Button>
            </SheetSection>
          )}
          <ConsequencesSection
            consequences={consequences}
            form={form}
            change={change}
            graph={graph}
            onEdit={props.onEdit}
            isSigned={stage.phase === 'done' || stage.phase === 'proposed'}
            isStressing={stress.test?.state === 'running'}
            isRehearsing={upgrade !== undefined && rehearsal.status.state === 'running'}
          />
          {upgrade && refiltered && <NewPaymentsSection {...refiltered} />}
          {safe}
          <PurposeSection purpose={purpose} chains={chains} feeds={quote?.change?.feeds} />
          {naming}
          {isReplacing && (
            <SheetSection title={operatorTexts.replace}>
              <p className="text-ink-2 text-xs">{operatorTexts.replaceHow}</p>
              {quote?.change?.same === false && (
                <ToneText tone="warn" className="mt-2 text-xs">
                  {operatorTexts.replaceRecompiled}
                </ToneText>
              )}
            </SheetSection>
          )}
          {(isReplacing || focus === 'operators') && runBy}
          {focus === 'controller' && chainSettings}
          {focus === 'approvers' && <ApproversSection {...policy} context={context} />}
          {placeOfConsumer(form, context) === 'forward' && <ConsumerSection {...policy} />}
          {checks}
          {isOneColumn && costs}
          {upgrade && <LazyRehearsalLine {...rehearsal} />}
          {quote?.change && (
            <ChangeSection
              change={quote.change}
              edits={[...edits, ...listTermChanges(quote.change.terms, form, context.chains, quote.carriesState)]}
              chains={chains}
            />
          )}
          {quote?.change && <FeedsSection feeds={quote.change.feeds} />}
          {reach}
          {!isReplacing && focus !== 'operators' && runBy}
          {timing}
          {focus !== 'controller' && chainSettings}
          {watch}
          {advanced}
        </fieldset>
      }
    />
  )
}

/** Says why the deployment could not be prepared. */
export function DeployError({ problem: { detail, remedy, code }, onRetry }: { problem: Problem; onRetry?: () => void }) {
  return <ErrorState className="m-4 md:m-6" title={deployTexts.quoteFailed} what={detail} remedy={remedy} code={code} onRetry={onRetry} />
}
