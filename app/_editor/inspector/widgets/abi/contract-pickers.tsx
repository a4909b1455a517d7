'use client'
import { useEditor, useEditorStore } from '../../../state/context'
import { AbiPicker, type PickProps } from './abi-picker'
import { type SampleContract, samplesForTarget, withSampleTarget } from './sample-target'
import { useSampleContracts } from './use-samples'

/** The picker of a brick whose contract is a setting. If that is set, only the sample at its address is offered. */
export function SettingPicker({ contract, ...pick }: PickProps & { contract: unknown }) {
  const isOffered = ({ address }: SampleContract) => typeof contract !== 'string' || address.toLowerCase() === contract.toLowerCase()
  return <AbiPicker samples={useSampleContracts().filter(isOffered)} {...pick} />
}

/** The picker of a brick that writes to a target. Picking a sample’s function also makes that sample the target. */
export function TargetPicker({ node, onPick, ...pick }: PickProps & { node: string }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const samples = useSampleContracts()
  function pickWithTarget(signature: string, sample?: SampleContract) {
    store.getState().endUndoStep()
    onPick(signature)
    const { history, commit, finishSettings, endUndoStep } = store.getState()
    // The key of the signature’s edit makes both changes one undo step.
    const isSignatureChanged = history.present !== graph
    commit({ graph: withSampleTarget(history.present, node, samples, sample) }, isSignatureChanged ? history.mergeKey : undefined)
    finishSettings()
    endUndoStep()
  }
  return <AbiPicker samples={samplesForTarget(graph, node, samples)} onPick={pickWithTarget} {...pick} />
}
