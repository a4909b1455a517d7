import type { Metadata } from 'next'
import { ReturnToAddress } from '../../_features/wallet/short-address/short-address'

export const metadata: Metadata = { robots: { index: false } }

export default function OpenPage() {
  return <ReturnToAddress />
}
