import { useSWRConfig } from 'swr'
import type { PlanId } from '#shared/plan/ids.ts'
import { affiliationApi, type SubmissionStatus } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { useServerData } from '../../ui/useServerData.ts'

type Submission = { status: SubmissionStatus | null | undefined; refresh: () => Promise<void> }

/** An adopted document's 报送 status. `refresh` updates every part of the page that shows it. */
export function useSubmission(plan: PlanId | null): Submission {
  const key = `submission ${plan}`
  const { mutate } = useSWRConfig()
  const { data } = useServerData(
    plan && key,
    async () => plan && call(affiliationApi.status, { params: { plan } }),
  )
  return {
    status: data,
    refresh: async () => {
      await mutate((one) => typeof one === 'string' && one.endsWith(key))
    },
  }
}
