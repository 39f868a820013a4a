import { lazyDialog } from '../../ui/lazyDialog.tsx'

export const DeadlineDialog = lazyDialog(() => import('./DeadlineDialog.tsx'))
export const ProgressDialog = lazyDialog(() => import('./ProgressDialog.tsx'))
export const AnswerDialog = lazyDialog(() => import('./AnswerDialog.tsx'))
export const BulkAnswerDialog = lazyDialog(() => import('./BulkAnswerDialog.tsx'))
export const ReportDialog = lazyDialog(() => import('./ReportDialog.tsx'))
