// The slider of the front page.
import { startSlider } from "../../page/js/slider.js";

startSlider();
