import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { deleteBudget, getBudgets, saveBudget } from '@/app/_server/chains/budgets'

export const GET = handle(routes.getBudgets, getBudgets)
export const PUT = handle(routes.saveBudget, saveBudget)
export const DELETE = handle(routes.deleteBudget, deleteBudget)
