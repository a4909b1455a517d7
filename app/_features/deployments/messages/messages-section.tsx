'use client'
import { Bell } from 'lucide-react'
import { useState } from 'react'
import { AlertChannelDialog } from '@/app/_features/settings/lazy-alert-channel-dialog'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { FactsSection } from '@/app/_ui/layout/page-body'
import { deploymentTexts } from '../texts'

const texts = deploymentTexts.messages

/** The channel to which this deployment’s alerts are sent. */
export function MessagesSection({ id, hasAlertChannel }: Pick<Deployment, 'id' | 'hasAlertChannel'>) {
  const [open, setOpen] = useState(false)
  return (
    <FactsSection title={texts.title}>
      <p className="mb-2 text-ink-3 text-xs">
        {hasAlertChannel ? texts.text : texts.none} <TextLink href="/settings">{texts.settings}</TextLink>
      </p>
      <Button size="sm" icon={<Bell size={13} aria-hidden="true" />} onClick={() => setOpen(true)}>
        {texts.own}
      </Button>
      {open && <AlertChannelDialog of={id} onClose={() => setOpen(false)} />}
    </FactsSection>
  )
}
