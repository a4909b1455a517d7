'use client'
import { useState } from 'react'
import { Combo } from '@/app/_ui/controls/combo'
import { Field } from '@/app/_ui/controls/field'
import { LOCAL_CHAIN } from '@/bricks/kit/chains/chain-id'
import { type GraphNode, TARGET_CONTRACT } from '@/engine/core'
import { routes } from '../../_client/api'
import { useQuery } from '../../_client/use-query'
import { setTargetContract } from '../edit/set-target-contract'
import { Promotable } from '../parameters/promotable'
import { proposeTargetParameter } from '../parameters/propose-parameter'
import { useChainName } from '../show/use-chains'
import { useEditor, useEditorStore } from '../state/context'
import { instanceTexts } from './instance/texts'
import { stateOfAddress } from './widgets/address-facts'

const texts = instanceTexts.target

/** The contract that a brick calls. A graph can hold only a whole address, so the field keeps any other text to itself. */
export function ContractField({ node }: { node: GraphNode }) {
  const store = useEditorStore()
  const target = useEditor((state) => state.history.present.meta.targets[node.id]?.[0])
  const isTyping = useEditor((state) => state.beforeTyping !== undefined)
  const readOnly = useEditor((state) => state.readOnly)
  const chainName = useChainName()
  const query = useQuery(routes.listChains, {}, { enabled: !readOnly })
  const chains = query.state === 'ready' ? query.data.chains : []
  const chain = target?.chain ?? chains[0]?.id ?? LOCAL_CHAIN
  const samples = chains.find(({ id }) => id === chain)?.samples ?? []
  const [draft, setDraft] = useState('')
  const address = target?.contract.startsWith('0x') ? target.contract : undefined

  function change(text: string) {
    const isAddress = ['good', 'plain'].includes(stateOfAddress(text))
    setDraft(isAddress ? '' : text)
    const next = isAddress ? { chain, contract: text } : undefined
    store.getState().commit((graph) => setTargetContract(graph, node.id, next), `target:${node.id}`)
  }
  const isWrong = address === undefined && draft !== '' && !isTyping
  const sampleName = samples.find((sample) => sample.address.toLowerCase() === address?.toLowerCase())?.name
  return (
    <Promotable
      setting={{ node: node.id, path: [TARGET_CONTRACT] }}
      title={texts.contract}
      propose={(graph) => proposeTargetParameter(graph, node, 'contract')}
    >
      {(action) => (
        <Field
          label={texts.called}
          hint={
            address && (
              <span className="flex items-baseline gap-1.5">
                {sampleName}
                {action}
              </span>
            )
          }
          help={address ? texts.onChain(chainName(chain)) : texts.enterContract}
          error={isWrong ? texts.notAnAddress : undefined}
        >
          <Combo
            mono
            // All 42 characters of an address must fit.
            className="[&_input]:tracking-[-0.08em] pointer-fine:[&_input]:text-2xs"
            aria-label={texts.called}
            placeholder="0x…"
            value={address ?? draft}
            options={samples.map((sample) => ({ value: sample.address, words: sample.name, label: sample.name }))}
            onChange={(text) => change(text.trim())}
          />
        </Field>
      )}
    </Promotable>
  )
}
