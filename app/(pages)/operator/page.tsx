import type { Metadata } from 'next'
import { OperatorPage } from '../../_operator/operator-page'
import { operatorTexts } from '../../_operator/texts'

export const metadata: Metadata = { title: operatorTexts.title, description: operatorTexts.lead }

export default function Page() {
  return <OperatorPage />
}
