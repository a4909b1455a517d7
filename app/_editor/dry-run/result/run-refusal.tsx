'use client'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { FixButtons } from '../../inspector/fix-buttons'
import type { CompletedDryRun } from '../../state/dry-run'
import { dryRunPanelTexts as texts } from '../../texts/dry-run-panels'

/** Says why a dry run was refused, and what to do. */
export function RunRefusal({ run: { result }, offersFixes }: { run: CompletedDryRun; offersFixes: boolean }) {
  const { message = '', remedy, code, fixes = [] } = result.reason ?? {}
  return (
    <ErrorState
      isBare
      title={result.report ? texts.errorAnswer : texts.refused}
      what={message}
      remedy={remedy}
      code={code}
      action={offersFixes && fixes.length > 0 ? <FixButtons fixes={fixes} /> : undefined}
    />
  )
}
