'use client'
import { SecretDialog } from '@/app/_features/settings/secret-dialog'
import { hostsOfKey, type KeepSecretFix, keepSecret, plaintextKey } from '../edit/keep-secret'
import { useEditorStore } from '../state/context'
import { reportDetached } from '../state/reconcile'
import { widgetTexts } from '../texts/widgets'

/**
 * Stores a plain-text key from a brick’s settings as a sealed secret, and writes the secret’s name instead. The graph changes only after
 * the secret is stored.
 */
export function KeepSecret({ fix }: { fix: KeepSecretFix }) {
  const store = useEditorStore()
  const { history, catalogue } = store.getState()
  return (
    <SecretDialog
      secret={undefined}
      given={{
        name: fix.name,
        hosts: hostsOfKey(history.present, fix, catalogue).join(', '),
        value: plaintextKey(history.present, fix) ?? '',
      }}
      text={widgetTexts.secret.keep}
      onSaved={(name) => {
        const state = store.getState()
        const edit = keepSecret(state.history.present, { ...fix, name })
        if (!edit) return
        state.endUndoStep()
        state.commit(edit)
        reportDetached(state.history.present, store.getState().history.present)
      }}
      onClose={() => store.getState().set({ overlay: undefined })}
    />
  )
}
