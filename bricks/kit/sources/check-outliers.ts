import type { ConfigIssue } from '..'

/** Warns of an outlier threshold on a price. Leaving a right value out of a median would let one wrong source move it. */
export function checkUnusedOutliers({ outliers }: { outliers?: string | undefined }, isPrice: boolean): ConfigIssue[] {
  if (!isPrice || outliers === undefined) return []
  const message = '“Outlier threshold” has no effect on a price, because no outlier can move the median beyond the other sources. Clear it.'
  return [{ code: 'outliers_unused', severity: 'warning', path: 'outliers', message }]
}
