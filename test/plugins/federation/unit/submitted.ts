import { Overview, SubmissionDetail } from '#shared/plugins/federation/schemas.ts'
import { adopt } from '../../../harness/adoption.ts'
import { TestApp } from '../../../harness/testApp.ts'
import { draftScheme, foundAffiliate, submit } from './federation.ts'
import { addCommittee } from '../../../unit/committees/tenant.ts'

/** A federation whose one committee has submitted a scheme. */
export async function submitted() {
  const app = new TestApp()
  const district = await addCommittee(app, '区总工会')
  const school = await foundAffiliate(district, '一小工会')
  const plan = await draftScheme(school)
  await adopt(school, plan)
  const path = `/federation/submissions/${await submit(school, plan)}`
  const detail = async () => (await district.send('GET', path)).as(SubmissionDetail)
  const overview = async (query = '') =>
    (await district.send('GET', `/federation/overview${query}`)).as(Overview)
  return { app, district, school, plan, path, detail, overview }
}
