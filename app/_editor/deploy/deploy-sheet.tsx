'use client'
import type { ReactNode } from 'react'
import { useState } from 'react'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { Sheet } from '@/app/_ui/overlays/sheet'
import { LazyBacktestSheet } from '../backtest/lazy-backtest-sheet'
import { backtestTexts } from '../backtest/texts'
import type { DeployForm } from './deploy-form'
import { DeployError, FormSheet } from './form-sheet'
import { savedFormOf } from './go-live/answers'
import { useGoLive } from './go-live/use-go-live'
import { CostPlaceholder, FactsPlaceholder } from './sections/placeholders'
import type { DeploySheetProps } from './sheet-props'
import { deployTexts } from './texts'
import { NEW, type Purpose, usePurpose } from './use-purpose'
import type { QuoteRequest } from './use-quote'

/** Shows a deployment’s permissions, targets and costs, and the text that the owner signs to deploy it. */
export function DeploySheet(props: DeploySheetProps) {
  // The form is reset each time the sheet opens, so that it never shows an older graph.
  return props.open ? <OpenSheet {...props} /> : null
}

function OpenSheet(props: DeploySheetProps) {
  const { graph, onOpenChange, workflowId, replacesOperatorIn, upgrades, onApplySettings } = props
  const chains = useQuery(routes.listChains, {}, { refreshMs: 15_000 })
  const goLive = useGoLive(props.isGoingLive ? workflowId : undefined)
  const purpose = usePurpose(workflowId, replacesOperatorIn ?? upgrades, goLive !== undefined)
  const [frozenPurpose, setFrozenPurpose] = useState<Purpose>()
  const [typed, setTyped] = useState<Readonly<Record<string, DeployForm>>>({})
  const [typedName, setTypedName] = useState('')
  const [wasShown, setShown] = useState(false)
  const [backtest, setBacktest] = useState<{ quoteRequest: QuoteRequest | undefined }>()
  // After signing, the new deployment would be offered for an upgrade. The purpose is frozen, so that the sheet still shows what was
  // signed.
  const shownPurpose = frozenPurpose ?? purpose
  const name = typedName.trim() || graph.name
  const title = shownPurpose.upgrade ? deployTexts.upgradeTitle(name) : deployTexts.title(name)
  const waiting = (body: ReactNode, aside: ReactNode = null) => (
    <Sheet open onOpenChange={onOpenChange} title={title} facts={body} aside={aside} />
  )
  // The backtest takes the sheet’s place, and what was typed is kept here meanwhile.
  if (backtest && onApplySettings)
    return (
      <LazyBacktestSheet
        graph={graph}
        workflowId={workflowId}
        {...backtest}
        closeLabel={backtestTexts.back}
        onApply={onApplySettings}
        onClose={() => setBacktest(undefined)}
      />
    )
  if (chains.state === 'failed') return waiting(<DeployError problem={chains.problem} onRetry={chains.retry} />)
  if (shownPurpose.problem) return waiting(<DeployError problem={shownPurpose.problem} />)
  // Connecting an account loads its deployments. A form that is already shown stays meanwhile, unless it turns into an upgrade.
  const isWaiting = shownPurpose.waiting && !(wasShown && shownPurpose.chosen === NEW)
  if (chains.state === 'loading' || isWaiting) return waiting(<FactsPlaceholder />, <CostPlaceholder />)
  if (!wasShown) setShown(true)
  return (
    <FormSheet
      key={shownPurpose.chosen}
      {...props}
      title={title}
      name={name}
      typedName={typedName}
      onTypeName={setTypedName}
      chains={[...chains.data.chains, ...chains.data.substrateChains]}
      purpose={shownPurpose}
      typed={typed[shownPurpose.chosen]}
      goLive={goLive}
      onType={(form) => {
        setTyped((before) => ({ ...before, [shownPurpose.chosen]: form }))
        goLive?.update({ form: savedFormOf(form) })
      }}
      onSign={() => setFrozenPurpose(purpose)}
      onFail={() => setFrozenPurpose(undefined)}
      onBacktest={onApplySettings && ((quoteRequest) => setBacktest({ quoteRequest }))}
    />
  )
}
