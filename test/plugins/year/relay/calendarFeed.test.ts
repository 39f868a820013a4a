import { expect, onTestFinished, test } from 'vitest'
import { calendarApi } from '#shared/plugins/year/routes/calendars.ts'
import { YEAR_PLAN } from '../../../harness/progress.ts'
import { foundCommittee, Server } from '../../../harness/relayProcess.ts'

test('a feed needs no login, and its secret is not in the debug log', async () => {
  const server = await new Server({ GONGNI_LOG_LEVEL: 'debug' }).start()
  onTestFinished(() => server.remove())
  const chair = await foundCommittee(server)
  for (const path of [`/plans/${await chair.createPlan(YEAR_PLAN)}/calendar`, '/me/calendar']) {
    const { url } = calendarApi.create.response.parse(await (await chair.request('POST', path)).json())
    const response = await fetch(url)
    expect(response.headers.get('content-type')).toBe('text/calendar; charset=utf-8')
    expect(await response.text()).toContain('END:VCALENDAR')
    await chair.request('DELETE', path)
    const start = server.log.length
    expect((await fetch(url)).status).toBe(404)
    await expect.poll(() => server.log.slice(start)).toMatch(/calendars\/:token.*"status":404/u)
    expect(server.log + server.output).not.toContain(url.split('/').at(-2))
  }
})
