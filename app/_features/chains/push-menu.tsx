'use client'
import { Ellipsis } from 'lucide-react'
import { callApi, routes, toProblem } from '@/app/_client/api'
import { refreshQueries } from '@/app/_client/use-query'
import type { RelayedTransaction } from '@/app/_schemas'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { formatCount } from '@/app/_ui/format'
import { Menu } from '@/app/_ui/overlays/menu'
import { toast } from '@/app/_ui/overlays/toast'
import { settingTexts } from './setting-texts'

const texts = settingTexts.push

/** The menu that resends, reprices or cancels a pending transaction. Renders nothing for other transactions. */
export function PushMenu({ chain, row: { nonce, status, newest, for: purpose } }: { chain: string; row: RelayedTransaction }) {
  if (status !== 'open' || !newest) return null
  async function push(act: 'send' | 'raise' | 'cancel') {
    if (!newest) return
    try {
      await callApi(routes.pushTransaction, { params: { chain }, body: { nonce, hash: newest, act } })
      toast.ok(texts.asked)
    } catch (error) {
      const { detail, remedy } = toProblem(error)
      toast.bad(texts.failed, { text: `${detail} ${remedy}` })
    }
    await refreshQueries(`chains/${chain}`)
  }
  const label = texts.menu(formatCount(nonce))
  return (
    <Menu
      label={label}
      trigger={<IconButton size="sm" label={label} icon={<Ellipsis size={14} aria-hidden="true" />} />}
      entries={[
        { id: 'send', label: texts.send, onSelect: () => void push('send') },
        { id: 'raise', label: texts.raise, onSelect: () => void push('raise') },
        { id: 'cancel', label: texts.cancel, note: texts.cancelNotes[purpose.purpose], danger: true, onSelect: () => void push('cancel') },
      ]}
    />
  )
}
