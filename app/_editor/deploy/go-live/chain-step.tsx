import { useEffect, useEffectEvent, useState } from 'react'
import { routes } from '@/app/_client/api'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { AddChainDialog, SetupCard } from '@/app/_features/chains/lazy-dialogs'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { ToneText } from '@/app/_ui/display/tone-text'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { catalogue } from '@/engine/analysis/consequences'
import { brickTitle } from '../brick-title'
import { readTargets } from '../deploy-form'
import { SafeOnChain } from '../safe/safe-on-chain'
import { retarget } from '../sections/preset-form'
import { TargetsSection } from '../sections/targets-section'
import { listStrandedNodes, liveChainsOf, paysDemoData } from './required-step'
import { StepForm, type StepProps } from './step-form'
import { goLiveTexts } from './texts'

const texts = goLiveTexts.chain
const REFRESH_MS = 3000

/** Chooses the chain, or adds and funds one. Contracts and Safes are asked for again, because an address means nothing on another chain. */
export function ChainStep({ goLive, deploying, context: { chains }, graph, content, onEdit, onNext }: StepProps) {
  const { form, change, settlements, quote, isQuoted, quoteProblem } = deploying
  const [isAdding, setAdding] = useState(false)
  const isAdmin = useHasRole('admin')
  const settings = useQuery(routes.listChainSettings, {}, { refreshMs: REFRESH_MS })
  // A chain is ready a few seconds before it is listed. Its setup stays in view meanwhile, so that nobody adds it again.
  const inSetup = (settings.state === 'ready' ? settings.data.chains : []).filter(
    ({ id, state, setup }) => state === 'adding' || (setup?.step === 'done' && !chains.some((listed) => listed.id === id)),
  )
  useQuery(routes.listChains, {}, { refreshMs: REFRESH_MS })
  const offered = liveChainsOf(chains)
  const chain = offered.find(({ id }) => id === goLive.answers.chain) ?? offered[0]
  const stranded = listStrandedNodes(form, chains)

  function choose(id: string) {
    // The step is set too, so that the owner sees a chain that is proposed in place of a removed one.
    goLive.update({ chain: id, step: 'chain' })
    change({ targets: retarget(form.targets, [id], settlements, chains) })
  }
  const propose = useEffectEvent((id: string | undefined) => id !== undefined && id !== goLive.answers.chain && choose(id))
  useEffect(() => void propose(chain?.id), [chain?.id])

  const safes = chain && onEdit && familyOf(chain.id) === 'evm' ? settlements.filter(({ account }) => account) : []
  const others = stranded.filter((node) => !safes.some((point) => point.node === node))
  const strandedText = others.length > 0 && texts.stranded(others.map((node) => brickTitle(graph, catalogue, node) ?? node))
  const targets = readTargets(form)
  const needsSafe = safes.some(({ account }) => account?.chain !== chain?.id) && texts.needsSafe
  const paysDemo = paysDemoData(content) && texts.paysDemo
  const missing = (!chain && texts.none) || strandedText || paysDemo || needsSafe || (targets.ok ? undefined : targets.missing)
  const showsTargets = others.length > 0 || settlements.some(({ feed, account }) => !feed && !account)
  return (
    <StepForm {...texts} open={[]} onNext={onNext} disabledReason={missing}>
      {chain ? (
        <Field label={texts.label} reserveError={false}>
          <Select value={chain.id} options={offered.map(({ id, name }) => ({ value: id, label: name }))} onValueChange={choose} />
        </Field>
      ) : (
        inSetup.length === 0 && <p className="text-sm">{isAdmin ? texts.none : `${texts.none} ${texts.askAdmin}`}</p>
      )}
      {inSetup.map((one) => (
        <div key={one.id}>
          <SetupCard chain={one} />
          {chain && chain.id !== one.id && <p className="mt-2 text-ink-2">{texts.notChosen(one.name, chain.name)}</p>}
        </div>
      ))}
      {isAdmin && inSetup.length === 0 && (
        <Button variant={chain ? 'secondary' : 'primary'} className="self-start" onClick={() => setAdding(true)}>
          {texts.add}
        </Button>
      )}
      {paysDemo && <ToneText tone="bad">{paysDemo}</ToneText>}
      {chain &&
        onEdit &&
        !paysDemo &&
        safes.map((point) => <SafeOnChain key={`${point.node} ${chain.id}`} graph={graph} point={point} chain={chain} onEdit={onEdit} />)}
      {chain && showsTargets && (
        <TargetsSection
          graph={graph}
          form={form}
          change={change}
          settlements={settlements}
          chains={chains}
          quote={quote}
          isQuoted={isQuoted}
          problem={quoteProblem}
        />
      )}
      {chain && strandedText && <ToneText tone="bad">{strandedText}</ToneText>}
      {isAdding && <AddChainDialog onAdded={() => void refreshQueries('chains')} onClose={() => setAdding(false)} />}
    </StepForm>
  )
}
