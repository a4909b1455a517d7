'use client'
import { BellOff } from 'lucide-react'
import { useState } from 'react'
import { useWallet } from '@/app/_features/wallet'
import { Button } from '@/app/_ui/controls/button'
import { alertChannelTexts as texts } from './alert-channel-texts'
import { AlertChannelDialog } from './lazy-alert-channel-dialog'

/** Says that nobody is alerted when a deployment fails. Its owner is offered to add a channel for all of their deployments. */
export function NoAlertChannel({ owner }: { owner: string }) {
  const { account } = useWallet()
  const [isOpen, setOpen] = useState(false)
  return (
    <section className="flex min-h-row flex-wrap items-center gap-x-2 gap-y-1 rounded-3 bg-hover px-3 py-1.5 text-xs max-sm:py-3">
      <BellOff size={14} aria-hidden="true" className="text-ink-2" />
      <span className="font-medium">{texts.noChannelLead}</span>
      <span className="min-w-0 flex-1 text-ink-2 max-sm:basis-full">{texts.noChannel}</span>
      {account !== null && account.owner === owner && (
        <Button size="sm" onClick={() => setOpen(true)}>
          {texts.add}
        </Button>
      )}
      {isOpen && <AlertChannelDialog of="all" onClose={() => setOpen(false)} />}
    </section>
  )
}
