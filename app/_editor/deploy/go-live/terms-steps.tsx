import { InviteOperators } from '@/app/_features/operators/invitations/invite-operators'
import { Button } from '@/app/_ui/controls/button'
import { MIN_OPERATORS } from '@/engine/core'
import { ApproversSection } from '../approvers/approvers-section'
import { readConsumer } from '../consumer/consumer-draft'
import { ConsumerFields } from '../consumer/consumer-fields'
import { approversOfForm, generationFor, MAX_MEMBERS, readDestinations } from '../deploy-form'
import { toOperator } from '../operator-rows'
import { operatorTexts } from '../operator-texts'
import { FeedSettingsSection } from '../sections/feed-settings-section'
import { RunBySection } from '../sections/run-by-section'
import { SubstrateSection } from '../substrate/substrate-section'
import { StepForm, type StepProps } from './step-form'
import { goLiveTexts as texts } from './texts'

/** Asks what reads the feeds, which decides their history. */
export function ConsumerStep({ deploying: { form, change }, open, onNext }: StepProps) {
  return (
    <StepForm question={texts.consumer.question} open={open} onNext={onNext} disabledReason={readConsumer(form.consumer).error}>
      <ConsumerFields draft={form.consumer} onChange={(consumer) => change({ consumer })} />
    </StepForm>
  )
}

/** Invites operators, and proposes those whose nodes are ready. None is named until the owner has compared the addresses. */
export function OperatorsStep({ deploying, context, open, onNext }: StepProps) {
  const { form, change, quote, directory, account, compiled } = deploying
  // A node that has just joined takes a few seconds to connect.
  const usable = quote?.operators.filter(({ isOnline, lacks, seenMs }) => seenMs === null || (isOnline && lacks.length === 0))
  const ready = usable?.slice(0, MAX_MEMBERS) ?? []
  const isUnsupported = form.runBy !== 'workers' && generationFor(form, context) === 1
  const isNaming = form.runBy === 'operators' && !isUnsupported
  const written = Object.values(form.targets).flatMap((drafts) => drafts.map(({ chain }) => chain))
  function nameAll() {
    change({ operators: ready.map(toOperator) })
    // The step stays in view while it has something to say about a named operator.
    if (ready.length >= MIN_OPERATORS && ready.every(({ isOnline, lacks }) => isOnline && lacks.length === 0)) onNext()
  }
  return (
    <StepForm
      question={texts.operators.question}
      why={texts.operators.why}
      open={open}
      onNext={onNext}
      disabledReason={isUnsupported ? operatorTexts.needsSecond : undefined}
    >
      {isNaming && account && quote && (
        <InviteOperators
          owner={account.owner}
          chains={[...new Set([...written, ...(compiled?.permissions.chainsRead ?? [])])]}
          secrets={quote.nodeSecrets ?? []}
          wanted={Math.max(0, MIN_OPERATORS - ready.length)}
        />
      )}
      <RunBySection
        title={texts.operators.committee}
        form={form}
        change={change}
        quote={quote}
        context={context}
        directory={directory}
        isInviting={isNaming}
      />
      {isNaming && form.operators.length === 0 && ready.length > 0 && (
        <Button variant={ready.length >= MIN_OPERATORS ? 'primary' : 'secondary'} className="self-start" onClick={nameAll}>
          {texts.operators.nameAll(ready.length)}
        </Button>
      )}
    </StepForm>
  )
}

/** Asks for the approvers together with the controller, who could move a feed past them. */
export function ApproversStep({ deploying: { form, change, quote, generation }, context, open, onNext }: StepProps) {
  const policy = { form, change, quote }
  const [wrong] = [readDestinations(form, context), approversOfForm(form, context)].flatMap((read) => (read.ok ? [] : read.missing))
  return (
    <StepForm {...texts.approvers} open={open} onNext={onNext} disabledReason={wrong}>
      <ApproversSection {...policy} context={context} />
      {generation === 2 && <FeedSettingsSection {...policy} context={context} isControllerOnly />}
      <SubstrateSection {...policy} chains={context.chains} isThrowaway={false} />
    </StepForm>
  )
}
