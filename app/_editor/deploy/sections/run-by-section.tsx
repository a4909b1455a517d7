import type { NodeOperatorList } from '@/app/_schemas'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextLink } from '@/app/_ui/controls/text-link'
import { ToneText } from '@/app/_ui/display/tone-text'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { type Operator, operatorsOf, quorumOf } from '@/engine/core'
import { type DeployForm, type FormContext, generationFor } from '../deploy-form'
import { explainUnreadyOperators } from '../draft-act'
import { OperatorRows, toOperator, withPresence } from '../operator-rows'
import { operatorTexts as texts } from '../operator-texts'
import { PoolDraw } from '../pool-draw'
import type { OperatorDirectory } from '../use-operators'
import type { PolicyProps } from './policy-sections'

const CHOICES = ['workers', 'operators', 'pool'] as const

interface RunByProps extends PolicyProps {
  context: FormContext
  directory: OperatorDirectory
  /** Invitations are shown beside this section, so an empty directory needs no advice. */
  isInviting?: boolean
  /** Replaces the heading where the question above the section already asks who runs it. */
  title?: string
}

/** Who runs the deployment: simulated workers, named operators, or operators that are drawn from the open pool. */
export function RunBySection({ context, directory, isInviting = false, title = texts.title, ...policy }: RunByProps) {
  const { form, change } = policy
  const generation = generationFor(form, context)
  const signed = context.running && operatorsOf(context.running)
  const hasWorkers = form.runBy === 'workers'
  const { list, problem } = directory

  function choose(runBy: DeployForm['runBy']) {
    // Only a draw may fill the pool’s list. A drawn list can then be edited as named operators.
    change({ runBy, operators: runBy === 'pool' ? [] : form.operators.length > 0 ? form.operators : (signed ?? []) })
  }

  return (
    <SheetSection title={title} hint={generation === 1 ? texts.firstGeneration : undefined}>
      <div className="flex flex-col gap-3 text-xs">
        {(generation === 2 || !hasWorkers) && (
          <Segmented
            label={texts.title}
            className="h-auto! min-h-control w-full *:py-1 pointer-coarse:min-h-11"
            value={form.runBy}
            options={CHOICES.filter((value) => value !== 'workers' || !signed).map((value) => ({ value, label: texts.runBy[value] }))}
            onValueChange={choose}
          />
        )}
        {generation === 1 && context.running && <p className="text-ink-2">{texts.staysFirst}</p>}
        {hasWorkers && <p className="text-ink-2">{texts.workers}</p>}
        {!hasWorkers && generation === 1 && <ToneText tone="bad">{texts.needsSecond}</ToneText>}
        {!hasWorkers && generation === 2 && (
          <>
            {problem && (
              <ErrorState
                title={texts.failed}
                what={problem.detail}
                remedy={problem.remedy}
                code={problem.code}
                onRetry={directory.retry}
              />
            )}
            {!list && !problem && <p className="text-ink-3">{texts.loading}</p>}
            {list &&
              !(isInviting && list.operators.length + form.operators.length === 0) &&
              (form.runBy === 'pool' ? <PoolDraw {...policy} list={list} /> : <NamedOperators {...policy} list={list} signed={signed} />)}
            {list && form.operators.length > 0 && <TrustSummary {...policy} list={list} />}
            <p className="text-2xs text-ink-3">{texts.noWayBack}</p>
          </>
        )}
      </div>
    </SheetSection>
  )
}

function NamedOperators({
  form,
  change,
  quote,
  list,
  signed = [],
}: PolicyProps & { list: NodeOperatorList; signed: readonly Operator[] | undefined }) {
  // A signed or chosen operator keeps its name, and stays listed even if the installation has removed it.
  const byAddress = new Map([...list.operators.map(toOperator), ...signed, ...form.operators].map((one) => [one.address, one]))
  if (byAddress.size === 0)
    return (
      <p className="text-ink-2">
        {texts.none}{' '}
        <TextLink href="/operators" target="_blank" className="underline">
          {texts.page}
        </TextLink>
        .
      </p>
    )
  const operators = [...byAddress.values()].sort((a, b) => a.name.localeCompare(b.name) || (a.address < b.address ? -1 : 1))
  const selection = { chosen: form.operators, onChange: (chosen: readonly Operator[]) => change({ operators: chosen }) }
  return (
    <>
      <p className="text-ink-2">{texts.compare}</p>
      <OperatorRows operators={operators} list={list} quote={quote} selection={selection} />
    </>
  )
}

/** What the chosen operators could do together, whether enough of them are ready, and what they do not protect. */
function TrustSummary({ form: { operators }, quote, list }: PolicyProps & { list: NodeOperatorList }) {
  const { n, q } = quorumOf(operators.length)
  const unready = quote && explainUnreadyOperators(operators, quote)
  const unsealed = quote?.secrets.filter(({ name }) => !quote.sealed?.some((seal) => seal.name === name))
  // An operator who has entered a secret, as `phat node join` asks, needs no seal.
  const isHeldByAll = (name: string) =>
    operators.every(({ address }) =>
      quote?.operators.find((one) => one.address === address)?.lacks.every((lack) => !lack.split(/\W/).includes(name)),
    )
  const online = operators.filter((operator) => withPresence(operator, list).isOnline).length
  return (
    <>
      <div role="status" className="flex flex-col gap-1.5">
        <p className="font-medium">{texts.trust(n, q)}</p>
        {unready && <ToneText tone="bad">{unready}</ToneText>}
        {online < q && <ToneText tone="warn">{texts.tooManyOffline(online, q)}</ToneText>}
      </div>
      <ul aria-label={texts.limits} className="flex list-disc flex-col gap-1 pl-4 text-ink-2">
        <li>{texts.messages}</li>
        {quote?.permissions.gatewayTrust && <li>{texts.webhook}</li>}
        <li>{texts.secrets}</li>
        {unsealed?.map(
          ({ name, clientId }) =>
            clientId && (
              <li key={name}>
                {texts.sharedClient(name, clientId)} {!isHeldByAll(name) && texts.shareSecret(name)}
              </li>
            ),
        )}
      </ul>
    </>
  )
}
