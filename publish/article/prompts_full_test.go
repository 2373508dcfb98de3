//go:build full

package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/plans"
)

// What a figure has besides its moves.
const playback, settingToTry = "a story to play", "a setting to try"

// keptBy names, for each prompt of a figure without a control, what keeps its promise. The pairs
// are model-labelled.
var keptBy = map[string]string{
	"Закройте счёт `K` сами":                           "Закрыть счёт",
	"Дождитесь конца обоих таймеров сами":              "Ждать сутки",
	"Проследите за логом брокера 2 с начала":           playback,
	"Пройдите весь сценарий без Docker":                playback,
	"Побудьте лидером: соберите MCCO и разошлите MTRO": "Разослать MTRO",
	"Доставьте запоздавшее сообщение сами":             "Доставить старое",
	"Добавьте реплику сами":                            "Добавить реплику",
	"Скопируйте лог обоими инструментами":              "Запустить MirrorMaker 2",
	"Измените настройки сами":                          "Изменить всё это",
	"Уроните лидера сами":                              "Уронить лидера",
	"Отправьте заказ во время паузы":                   "Ещё заказ",
	"Проследите за состояниями с начала":               playback,
	"Посмотрите копирование с начала":                  playback,
	"Замедлите зеркало сами":                           "Замедлить",
	"Уроните лидера в A сами":                          "Уронить брокер 1",
	"Повторите тот же сбой сами":                       "Уронить брокер 1",
	"Пройдите шаги остановки по одному":                "Сохранить позицию",
	"Проведите выборы в A сами":                        "Ещё одни выборы",
	"Доставьте запросы сами":                           "Доставить",
	"Отправьте те же запросы сами":                     "Отправить по пять",
	"Вызовите `send()` второй раз сами":                "Отправить ещё раз",
	"Попробуйте сами другой `segment.ms`":              settingToTry,
	"Допишите записи и запустите консьюмер сами":       "Запустить",
	"Дождитесь конца `retention.ms` сами":              "Подождать",
	"Отправьте балласт сами":                           "Дописать балласт",
	"Проследите за каждой политикой с начала":          playback,
	"Измените обе настройки сами":                      "Ускорить таймер брокера",
}

func TestAPromptOfAPlanPromisesWhatItsFigureHas(t *testing.T) {
	for _, name := range plans.Names {
		plan, err := ReadPlan(name)
		require.NoError(t, err)
		for i, f := range plan.Figures {
			prompt := f.value("prompt")
			if prompt == "" || !f.sleeps() {
				continue
			}
			live, err := plan.Open(i, allLessons(t))
			require.NoError(t, err)
			var has []string
			hasControl, stops := false, 0
			for _, stop := range live.Session.History().Stops {
				if stop.Scene.Name != f.value("scene") {
					continue
				}
				stops++
				hasControl = stop.Scene.Control != "" && f.value("control") != "none"
				for _, move := range stop.Moves {
					if !move.Optional || f.value("show") == "moves" {
						has = append(has, move.Title.RU)
					}
				}
				if len(stop.Scene.Tries) > 0 {
					has = append(has, settingToTry)
				}
			}
			if stops > 1 {
				has = append(has, playback)
			}
			if !hasControl {
				assert.Contains(t, has, keptBy[prompt], prompt)
			}
		}
	}
}
