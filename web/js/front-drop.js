// A lesson file dropped on a page without a player opens in the player.
import { onDrop } from "./file-drop.js";
import { openInPlayer } from "./to-player.js";

onDrop(openInPlayer);
