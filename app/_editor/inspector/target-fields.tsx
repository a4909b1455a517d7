'use client'
import type { Brick } from '@/bricks/kit'
import { type GraphNode, parameterAt, TARGET_CHAIN, TARGET_CONTRACT, type Target } from '@/engine/core'
import { Promotable } from '../parameters/promotable'
import { proposeTargetParameter } from '../parameters/propose-parameter'
import { useChainName } from '../show/use-chains'
import { useEditor } from '../state/context'
import { instanceTexts } from './instance/texts'

const texts = instanceTexts.target

/** Shows the chain and the contract that a settle brick writes to, so that they can be made parameters. */
export function TargetFields({ node, brick, hasContractField }: { node: GraphNode; brick: Brick; hasContractField: boolean }) {
  const graph = useEditor((state) => state.history.present)
  const chainName = useChainName()
  const target = graph.meta.targets[node.id]?.[0]
  const address = target?.contract.startsWith('0x') ? target.contract : undefined
  // An answer goes to the contract that its trigger watches, and an extrinsic or a Safe’s calls to the chain in the settings.
  const isFixed = Boolean(brick.settle?.answers ?? brick.settle?.extrinsic ?? brick.settle?.account)
  const rows: { field: keyof Target; key: string; isEditable: boolean; text: string }[] = [
    { field: 'chain', key: TARGET_CHAIN, isEditable: !isFixed, text: target ? chainName(target.chain) : texts.standard },
    { field: 'contract', key: TARGET_CONTRACT, isEditable: !isFixed && address !== undefined, text: address ?? texts.noContract },
  ]
  return rows.map(({ field, key, isEditable, text }) => {
    const setting = { node: node.id, path: [key] }
    if (field === 'contract' && hasContractField) return null
    if (!isEditable && !parameterAt(graph, setting)) return null
    return (
      <Promotable key={key} setting={setting} title={texts[field]} propose={(now) => proposeTargetParameter(now, node, field)}>
        {(action) => (
          <div className="mb-2 text-xs">
            <div className="mb-1 flex items-baseline justify-between gap-2">
              <span className="font-medium text-ink-2">{texts[field]}</span>
              {action}
            </div>
            <p className={field === 'contract' && address ? 'figures break-all text-2xs' : 'truncate'}>{text}</p>
            {field === 'chain' && <p className="mt-1 text-2xs text-ink-3">{texts.help}</p>}
          </div>
        )}
      </Promotable>
    )
  })
}
