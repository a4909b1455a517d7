'use client'
import { useState } from 'react'
import type { Graph, Parameter } from '@/engine/core'
import { useEditor } from '../state/context'
import { checkDraft, ParameterForm } from './parameter-form'
import { ParameterWindow } from './parameter-window'
import { updateParameter } from './promote'
import { parameterTexts } from './texts'

/** Edits a parameter’s label, name, help, type and default. */
export function EditDialog({ parameter, onClose }: { parameter: Parameter; onClose: () => void }) {
  const graph = useEditor((state) => state.history.present)
  const [draft, setDraft] = useState(parameter)
  const errors = checkDraft(graph, draft, { ownName: parameter.name })
  const submit = (now: Graph) =>
    Object.values(errors).some(Boolean) ? undefined : updateParameter(now, parameter, { ...draft, settings: parameter.settings })
  return (
    <ParameterWindow title={parameterTexts.edit} confirm={parameterTexts.dialog.save} onSubmit={submit} onClose={onClose}>
      <ParameterForm draft={draft} errors={errors} onChange={setDraft} />
    </ParameterWindow>
  )
}
