import type { ReactNode } from 'react'
import { ReviewBanners } from '../_features/health/review-banners'
import { NetworkNav } from '../_ui/layout/network-nav'
import { MAIN_ID } from '../_ui/layout/skip-link'
import { TopBar } from '../_ui/layout/top-bar'

export default function PagesLayout({ children }: { children: ReactNode }) {
  return (
    <div className="flex min-h-dvh flex-col">
      <TopBar />
      <NetworkNav />
      <main id={MAIN_ID} tabIndex={-1} className="flex flex-1 flex-col outline-none">
        <ReviewBanners />
        {children}
      </main>
    </div>
  )
}
